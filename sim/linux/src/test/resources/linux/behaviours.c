/* Small programs whose behaviour on a machine differs from that on a real computer. The first argument selects one. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <cpuid.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
#include <x86intrin.h>

static void *print_five_times(void *letter) {
    for (int i = 0; i < 5; i++) {
        usleep(100);
        if (write(STDOUT_FILENO, letter, 1) < 0) exit(1);
    }
    return NULL;
}

/* Prints everything that differs between two real runs. */
static void print_environment(void) {
    long random;
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (getrandom(&random, sizeof random, 0) < 0) exit(1);
    unsigned version, identity, features, more_features;
    __cpuid(1, version, identity, features, more_features);
    printf("random %lx %lx, processor %x\n", random, *(long *) getauxval(AT_RANDOM), identity);
    printf("time %ld.%09ld, cycles %llu\nprocess %d, stack %p, heap %p\n", now.tv_sec, now.tv_nsec, __rdtsc(), getpid(), &now, malloc(1));
    fflush(stdout);
    pthread_t threads[3];
    for (int i = 0; i < 3; i++) pthread_create(&threads[i], NULL, print_five_times, &"abc"[i]);
    for (int i = 0; i < 3; i++) pthread_join(threads[i], NULL);
    puts("");
}

/* Writes one byte to each of four files, and makes two of them durable. */
static void write_files(void) {
    const char *names[] = {"/written", "/synced", "/mapped", "/mapped-and-synced"};
    int files[4];
    for (int i = 0; i < 4; i++) {
        files[i] = open(names[i], O_RDWR | O_CREAT, 0600);
        if (write(files[i], "-", 1) < 0 || fsync(files[i])) exit(1);
    }
    if (fsync(open("/", O_RDONLY))) exit(1);
    char *synced = mmap(NULL, 1, PROT_WRITE, MAP_SHARED, files[3], 0), *unsynced = mmap(NULL, 1, PROT_WRITE, MAP_SHARED, files[2], 0);
    *synced = *unsynced = 'x';
    if (pwrite(files[1], "x", 1, 0) < 0 || fdatasync(files[1]) || msync(synced, 1, MS_SYNC) || pwrite(files[0], "x", 1, 0) < 0) exit(1);
    puts("done");
    fflush(stdout);
    pause();
}

enum { PAGE = 4096, FAR = 64 * PAGE };

static char *map_synced_file(const char *name, size_t length) {
    int file = open(name, O_RDWR | O_CREAT, 0600);
    static char dashes[FAR + 1];
    if (write(file, memset(dashes, '-', sizeof dashes), sizeof dashes) < 0 || fsync(file) || fsync(open("/", O_RDONLY))) exit(1);
    return mmap(NULL, length, PROT_WRITE, MAP_SHARED, file, 0);
}

/* Changes the first and the last byte of a file through a mapping, and makes them durable in the given way. */
static void write_mapping(const char *method) {
    char *bytes = mremap(map_synced_file("/mapped", PAGE), PAGE, FAR + 1, MREMAP_MAYMOVE);
    bytes[0] = bytes[FAR] = 'x';
    if (!strcmp(method, "msync-last")) msync(bytes + FAR, 1, MS_SYNC);
    if (!strcmp(method, "sync")) sync();
    if (!strcmp(method, "wait")) sleep(80);
    puts("done");
    fflush(stdout);
    pause();
}

/* Keeps writing to a server, and prints how the connection ends. */
static void write_with_timeout(void) {
    struct addrinfo *server;
    int client = socket(AF_INET, SOCK_STREAM, 0);
    if (getaddrinfo("server", "80", &(struct addrinfo){.ai_family = AF_INET}, &server)) exit(1);
    setsockopt(client, IPPROTO_TCP, TCP_USER_TIMEOUT, &(int){3000}, sizeof(int));
    if (connect(client, server->ai_addr, server->ai_addrlen)) exit(1);
    puts("connected");
    fflush(stdout);
    while (write(client, "x", 1) == 1) usleep(100000);
    puts(strerror(errno));
    fflush(stdout);
    pause();
}

static void listen_forever(void) {
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    if (bind(listener, &(struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(80)}, sizeof(struct sockaddr_in)) || listen(listener, 9)) exit(1);
    pause();
}

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static volatile int is_set;
long counter;

static void *set_later(void *unused) {
    usleep(20);
    pthread_mutex_lock(&mutex);
    is_set = 1;
    pthread_mutex_unlock(&mutex);
    usleep(10);
    is_set = 2;
    return unused;
}

/* Runs three loops without a system call or a PAUSE. The first changes only memory and ends by itself. The others wait for another thread. */
static void spin(void) {
    pthread_t thread;
    pthread_create(&thread, NULL, set_later, NULL);
    __asm__ volatile("1: incq counter(%%rip); cmpq $100000000, counter(%%rip); jne 1b" ::: "memory", "cc");
    printf("counted before the other thread: %d\n", !is_set);
    for (int seen = 0; !seen; pthread_mutex_unlock(&mutex)) {
        pthread_mutex_lock(&mutex);
        seen = is_set, counter++;
    }
    while (is_set != 2) {}
    printf("done after %ld rounds\n", counter);
}

int main(int count, char **arguments) {
    const char *name = count > 1 ? arguments[1] : "";
    if (!strcmp(name, "environment")) print_environment();
    if (!strcmp(name, "spin")) spin();
    if (!strcmp(name, "files")) write_files();
    if (!strcmp(name, "mapping")) write_mapping(arguments[2]);
    if (!strcmp(name, "listen")) listen_forever();
    if (!strcmp(name, "user-timeout")) sleep(1), write_with_timeout();
    if (!strcmp(name, "unknown-option")) setsockopt(socket(AF_INET, SOCK_DGRAM, 0), SOL_SOCKET, SO_PEEK_OFF, &(int){1}, sizeof(int));
    if (!strcmp(name, "other-device")) {
        int bound = socket(AF_INET, SOCK_STREAM, 0);
        setsockopt(bound, SOL_SOCKET, SO_BINDTODEVICE, "eth0", 4);
        connect(bound, (struct sockaddr *) &(struct sockaddr_in){AF_INET, htons(1), {htonl(INADDR_LOOPBACK)}}, sizeof(struct sockaddr_in));
    }
    if (!strcmp(name, "denied")) {
        setsockopt(socket(AF_INET, SOCK_DGRAM, 0), SOL_SOCKET, SO_ZEROCOPY, &(int){1}, sizeof(int));
        for (int i = 0; i < 2; i++) socket(AF_INET, SOCK_RAW, IPPROTO_ICMP);
        for (int i = 0; i < 3; i++) access("/proc/net/snmp", R_OK);
        access("ready", R_OK);
        for (;;) usleep(atoi(arguments[2]));
    }
    if (!strcmp(name, "unknown-call")) syscall(SYS_msgget, 1, 0);
    if (!strcmp(name, "loop")) for (volatile long i = 0;; i++) {}
    if (!strcmp(name, "connect")) {
        struct sockaddr_in address = {AF_INET, htons(atoi(arguments[2])), {htonl(INADDR_LOOPBACK)}, {0}};
        puts(connect(socket(AF_INET, SOCK_STREAM, 0), &address, sizeof address) ? strerror(errno) : "connected");
    }
    return 0;
}
