/* Small programs whose behaviour on a machine differs from that on a real computer. The first argument selects one. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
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
    printf("random %lx %lx\n", random, *(long *) getauxval(AT_RANDOM));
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
    if (!strcmp(name, "unknown-call")) syscall(SYS_msgget, 1, 0);
    if (!strcmp(name, "loop")) for (volatile long i = 0;; i++) {}
    if (!strcmp(name, "connect")) {
        struct sockaddr_in address = {AF_INET, htons(atoi(arguments[2])), {htonl(INADDR_LOOPBACK)}, {0}};
        puts(connect(socket(AF_INET, SOCK_STREAM, 0), &address, sizeof address) ? strerror(errno) : "connected");
    }
    return 0;
}
