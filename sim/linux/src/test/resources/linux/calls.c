/* Prints the results of system calls in one area. SystemCallsTest compares the output on a machine with that on the real kernel. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/shm.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#define SHOW(expression) show(#expression, (errno = 0, (long) (expression)))
#define TEXT(length) printf("text: %.*s\n", (int) (length), buffer)

static char buffer[1 << 18];

static long show(const char *expression, long result) {
    printf("%s = %ld %s\n", expression, result, result == -1 ? strerror(errno) : "");
    return result;
}

static int events(int descriptor) {
    struct pollfd request = {descriptor, POLLIN | POLLOUT | POLLRDHUP, 0};
    poll(&request, 1, 0);
    return request.revents;
}

static void await(int descriptor, int event) {
    poll(&(struct pollfd){descriptor, event, 0}, 1, -1);
}

static int status_of(pid_t child) {
    int status;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {}
    return status & ~0x80;
}

static void files(void) {
    struct stat status;
    umask(027);
    SHOW(open("missing", O_RDONLY));
    int file = open("a", O_RDWR | O_CREAT | O_EXCL, 0666);
    SHOW(open("a", O_RDWR | O_CREAT | O_EXCL, 0666));
    SHOW(writev(file, (struct iovec[]){{"abc", 3}, {"", 0}, {"defg", 4}}, 3));
    SHOW(pwrite(file, "Z", 1, 9));
    SHOW(lseek(file, 0, SEEK_CUR));
    SHOW(lseek(dup(file), -8, SEEK_END));
    TEXT(SHOW(read(file, buffer, 3)));
    SHOW(pread(file, buffer, 100, 10));
    SHOW(read(file, NULL, 1));
    SHOW(write(open("a", O_WRONLY | O_APPEND), "end", 3));
    SHOW(write(open("a", O_RDONLY), "x", 1));
    SHOW((fstat(file, &status), status.st_size));
    SHOW(status.st_mode);
    SHOW(mkdir("d", 0777));
    SHOW(mkdir("d", 0777));
    SHOW(link("a", "d/b") + symlink("b", "d/c"));
    TEXT(SHOW(readlink("d/c", buffer, 100)));
    SHOW(readlink("a", buffer, 100));
    SHOW((stat("d/c", &status), status.st_nlink));
    SHOW(rmdir("d"));
    SHOW(unlink("d"));
    SHOW(rmdir("a"));
    SHOW(open("a/x", O_RDONLY));
    SHOW(open("a", O_DIRECTORY));
    SHOW(open("d", O_WRONLY));
    SHOW(open("d/c", O_NOFOLLOW));
    SHOW(renameat(AT_FDCWD, "a", open("d", O_RDONLY), "e"));
    struct dirent **names;
    for (int i = 0, count = scandir("d", &names, NULL, alphasort); i < count; i++) printf("%s %d\n", names[i]->d_name, names[i]->d_type);
    SHOW(unlink("d/b") + unlink("d/e") + ftruncate(file, 2) + fsync(file) + posix_fallocate(file, 0, 5000));
    SHOW((fstat(file, &status), status.st_size + status.st_nlink));
    SHOW(close(file) + close(file));
}

static void locks(void) {
    int file = open("lock", O_RDWR | O_CREAT, 0600), other = open("lock", O_RDWR);
    SHOW(flock(file, LOCK_EX));
    SHOW(flock(other, LOCK_SH | LOCK_NB));
    SHOW(fcntl(file, F_SETLK, &(struct flock){.l_type = F_WRLCK, .l_len = 10}));
    SHOW(fcntl(file, F_SETLK, &(struct flock){.l_type = F_UNLCK, .l_start = 2, .l_len = 3}));
    int ready[2];
    SHOW(pipe(ready));
    pid_t child = fork();
    if (!child) {
        struct flock query = {.l_type = F_RDLCK, .l_start = 3};
        SHOW((fcntl(file, F_GETLK, &query), query.l_start * 100 + query.l_len));
        SHOW(fcntl(file, F_SETLK, &(struct flock){.l_type = F_WRLCK, .l_start = 2, .l_len = 3}));
        SHOW(fcntl(file, F_SETLK, &(struct flock){.l_type = F_RDLCK, .l_len = 1}));
        if (write(ready[1], "", 1) == 1) SHOW(fcntl(file, F_SETLKW, &(struct flock){.l_type = F_WRLCK}));
        exit(0);
    }
    if (read(ready[0], buffer, 1) == 1) close(other);
    SHOW(status_of(child));
}

static void mappings(void) {
    int file = open("mapped", O_RDWR | O_CREAT, 0600);
    SHOW(write(file, "hello", 5));
    char *shared = mmap(NULL, 1 << 20, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    char *copy = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE, file, 0);
    copy[0] = 'c';
    SHOW(pwrite(file, "world", 5, 5000));
    printf("%.5s %.5s %.5s\n", shared, shared + 5000, copy);
    if (!fork()) shared[1] = 'a', exit(0);
    wait(NULL);
    TEXT(pread(file, buffer, 5, 0));
    SHOW(msync(shared, 4096, MS_SYNC));
    SHOW(ftruncate(file, 2) + ftruncate(file, 6000) + shared[3] + shared[5000]);
    SHOW(mmap(NULL, 1, PROT_WRITE, MAP_SHARED, open("mapped", O_RDONLY), 0));

    struct shmid_ds status;
    int id = shmget(IPC_PRIVATE, 100, 0600);
    sem_t *semaphore = shmat(id, NULL, 0);
    SHOW(shmctl(id, IPC_RMID, NULL) + sem_init(semaphore, 1, 0));
    if (!fork()) usleep(1000), SHOW((shmctl(id, IPC_STAT, &status), status.shm_nattch)), sem_post(semaphore), exit(0);
    SHOW(sem_wait(semaphore));
    wait(NULL);
    SHOW((shmctl(id, IPC_STAT, &status), status.shm_nattch));
}

static volatile int handled;

static void count_signal(int number, siginfo_t *info, void *context) {
    handled += number;
    if (number == SIGUSR1 && info->si_pid != getpid()) handled = -1000;
    (void) context;
}

static void handle(int number, int flags) {
    sigaction(number, &(struct sigaction){.sa_sigaction = count_signal, .sa_flags = SA_SIGINFO | flags}, NULL);
}

static void signals(void) {
    sigset_t first, none, now;
    sigemptyset(&none), sigemptyset(&first), sigaddset(&first, SIGUSR1);
    handle(SIGUSR1, 0);
    SHOW((raise(SIGUSR1), handled));
    sigprocmask(SIG_BLOCK, &first, NULL);
    SHOW((kill(getpid(), SIGUSR1), kill(getpid(), SIGUSR1), handled));
    SHOW((sigpending(&now), sigismember(&now, SIGUSR1)));
    SHOW((sigprocmask(SIG_UNBLOCK, &first, NULL), handled));
    sigprocmask(SIG_BLOCK, &first, NULL);
    SHOW((raise(SIGUSR1), ppoll(NULL, 0, NULL, &none)));
    SHOW((sigprocmask(SIG_BLOCK, NULL, &now), handled * 10 + sigismember(&now, SIGUSR1)));
    SHOW((raise(SIGUSR1), sigwaitinfo(&first, NULL)));
    int descriptor = signalfd(-1, &first, SFD_NONBLOCK);
    SHOW((kill(getpid(), SIGUSR1), read(descriptor, buffer, 1000)));
    SHOW(read(descriptor, buffer, 1000));

    int ends[2];
    SHOW(pipe(ends));
    struct itimerval repeatedly = {{0, 2000}, {0, 2000}};
    handle(SIGALRM, 0);
    setitimer(ITIMER_REAL, &repeatedly, NULL);
    SHOW(read(ends[0], buffer, 1));
    handle(SIGALRM, SA_RESTART);
    SHOW(usleep(100000000));
    if (!fork()) usleep(20000), exit(write(ends[1], "x", 1));
    SHOW(read(ends[0], buffer, 1));
    setitimer(ITIMER_REAL, &(struct itimerval){0}, NULL);
    close(ends[0]);
    wait(NULL);
    handled = 0;
    handle(SIGPIPE, 0);
    SHOW(write(ends[1], "x", 1));
    SHOW(handled);
}

static void processes(void) {
    pid_t parent = getpid(), child = fork();
    if (!child) exit(getppid() == parent ? 7 : 1);
    SHOW(status_of(child));
    if (!(child = fork())) abort();
    SHOW(status_of(child));
    if (!(child = fork())) *(volatile int *) 8 = 1;
    SHOW(status_of(child));
    if (!(child = fork())) pause();
    SHOW(waitpid(child, NULL, WNOHANG));
    SHOW(kill(child, SIGKILL) + status_of(child));
    SHOW(kill(child, 0));
    SHOW(wait(NULL));
    SHOW(posix_spawn(&child, "missing", NULL, NULL, (char *[]){"missing", NULL}, NULL));
    int script = open("script", O_WRONLY | O_CREAT, 0700);
    dprintf(script, "#!/bin/sh -e\necho $1 $NAME | tr a-z A-Z\nexit 3\n");
    close(script);
    SHOW(posix_spawn(&child, "./script", NULL, NULL, (char *[]){"script", "one", NULL}, (char *[]){"NAME=two", NULL}) + status_of(child));
}

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static volatile int turn;
static long total;

static void *add(void *own_turn) {
    while (turn != (long) own_turn) __builtin_ia32_pause();
    turn++;
    for (int i = 0; i < 50; i++) {
        pthread_mutex_lock(&mutex);
        long before = total;
        sched_yield();
        total = before + 1;
        pthread_mutex_unlock(&mutex);
    }
    return own_turn;
}

static void threads(void) {
    pthread_t all[4];
    for (long i = 3; i >= 0; i--) pthread_create(&all[i], NULL, add, (void *) i);
    void *result;
    for (int i = 0; i < 4; i++) SHOW((pthread_join(all[i], &result), result));
    SHOW(total);
    pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
    struct timespec deadline = {time(NULL), 0};
    pthread_mutex_lock(&mutex);
    SHOW(pthread_cond_timedwait(&condition, &mutex, &deadline));
    pthread_attr_t attributes;
    SHOW(pthread_getattr_np(pthread_self(), &attributes));
}

static int ready_in(int epoll) {
    struct epoll_event found[4];
    int sum = 0;
    for (int i = epoll_wait(epoll, found, 4, 0); i > 0; i--) sum += found[i - 1].data.u32;
    return sum;
}

static void polling(void) {
    int epoll = epoll_create1(0), ends[2], counter = eventfd(0, EFD_NONBLOCK), once = eventfd(1, 0);
    SHOW(pipe2(ends, O_NONBLOCK));
    SHOW(epoll_ctl(epoll, EPOLL_CTL_ADD, ends[0], &(struct epoll_event){EPOLLIN | EPOLLET, {.u32 = 1}}));
    SHOW(epoll_ctl(epoll, EPOLL_CTL_ADD, ends[0], &(struct epoll_event){EPOLLIN, {.u32 = 1}}));
    SHOW(epoll_ctl(epoll, EPOLL_CTL_ADD, counter, &(struct epoll_event){EPOLLIN, {.u32 = 10}}));
    SHOW(epoll_ctl(epoll, EPOLL_CTL_ADD, once, &(struct epoll_event){EPOLLIN | EPOLLONESHOT, {.u32 = 100}}));
    SHOW(write(ends[1], buffer, sizeof buffer) + eventfd_write(counter, 2));
    SHOW(write(ends[1], buffer, 1));
    SHOW(ready_in(epoll));
    SHOW(ready_in(epoll));
    SHOW(events(epoll));
    SHOW(close(counter) + ready_in(epoll));
    fd_set readable;
    FD_ZERO(&readable);
    FD_SET(ends[0], &readable);
    FD_SET(epoll, &readable);
    SHOW(select(ends[0] + 1, &readable, NULL, NULL, NULL) * 10 + FD_ISSET(epoll, &readable));
    SHOW(read(ends[0], buffer, sizeof buffer));
    SHOW(close(ends[1]) + events(ends[0]));
    SHOW(ready_in(epoll));
    SHOW(events(counter));
    int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){.it_value.tv_nsec = 1000000}, NULL) + read(timer, buffer, 8) + buffer[0]);
}

static void tcp(void) {
    struct sockaddr_in address = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {0}};
    socklen_t length = sizeof address;
    int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), client = socket(AF_INET, SOCK_STREAM, 0), error;
    SHOW(bind(listener, &address, length) + listen(listener, 5) + getsockname(listener, &address, &length));
    SHOW(bind(client, &address, length));
    SHOW(accept(listener, NULL, NULL));
    SHOW(getpeername(client, &address, &length));
    SHOW(connect(client, &address, length));
    SHOW(connect(client, &address, length));
    await(listener, POLLIN);
    int server = accept(listener, NULL, NULL);
    SHOW(recv(server, buffer, 1, MSG_DONTWAIT));
    SHOW(setsockopt(server, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 1000}, sizeof(struct timeval)) + read(server, buffer, 1));
    SHOW(setsockopt(server, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 0}, sizeof(struct timeval)));
    int file = open("sent", O_RDWR | O_CREAT, 0600);
    SHOW(write(file, "abcdef", 6) + sendfile(client, file, &(off_t){1}, 100) + shutdown(client, SHUT_WR));
    await(server, POLLRDHUP);
    SHOW(events(server));
    TEXT(recv(server, buffer, 2, MSG_PEEK));
    TEXT(recv(server, buffer, 100, MSG_WAITALL));
    SHOW(read(server, buffer, 1));
    SHOW(setsockopt(server, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger)) + close(server));
    SHOW(read(client, buffer, 1));
    SHOW(send(client, "x", 1, MSG_NOSIGNAL));
    close(listener);
    SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), &address, length));
    client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    SHOW(connect(client, &address, length));
    await(client, POLLOUT);
    SHOW((getsockopt(client, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error}), error));
}

static void datagrams(void) {
    struct addrinfo *found;
    SHOW(getaddrinfo("localhost", NULL, &(struct addrinfo){.ai_family = AF_INET}, &found));
    int receiver = socket(AF_INET, SOCK_DGRAM, 0), sender = socket(AF_INET, SOCK_DGRAM, 0);
    SHOW(bind(receiver, found->ai_addr, found->ai_addrlen) + getsockname(receiver, found->ai_addr, &found->ai_addrlen));
    SHOW(sendto(sender, "abcd", 4, 0, found->ai_addr, found->ai_addrlen));
    struct sockaddr_in source;
    SHOW(recvfrom(receiver, buffer, 2, MSG_TRUNC, &source, &(socklen_t){sizeof source}));
    puts(inet_ntoa(source.sin_addr));
    SHOW(recv(receiver, buffer, 2, MSG_DONTWAIT));
    struct ifaddrs *interfaces;
    SHOW(getifaddrs(&interfaces));
    puts(interfaces->ifa_name);
}

static void unix_sockets(void) {
    struct sockaddr_un address = {AF_UNIX, "socket"};
    int listener = socket(AF_UNIX, SOCK_STREAM, 0), client = socket(AF_UNIX, SOCK_STREAM, 0), ends[2];
    SHOW(connect(client, &address, sizeof address));
    SHOW(bind(listener, &address, sizeof address) + listen(listener, 1));
    SHOW(bind(client, &address, sizeof address));
    SHOW(connect(client, &address, sizeof address) + pipe(ends));
    int server = accept(listener, NULL, NULL);
    struct {
        struct cmsghdr header;
        int descriptor;
    } control = {{CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS}, ends[1]};
    struct msghdr message = {.msg_iov = &(struct iovec){buffer, 3}, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
    SHOW(sendmsg(client, &message, 0) + close(ends[1]));
    SHOW(recvmsg(server, &message, 0));
    SHOW(write(control.descriptor, "passed", 6) + close(control.descriptor));
    TEXT(read(ends[0], buffer, 100));
    SHOW(read(ends[0], buffer, 100));
    SHOW(close(client) + events(server));
    SHOW(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends) + write(ends[0], "ab", 2) + write(ends[0], "cd", 2));
    SHOW(read(ends[1], buffer, 100));
    close(listener);
    SHOW(connect(socket(AF_UNIX, SOCK_STREAM, 0), &address, sizeof address));
}

int main(int count, char **arguments) {
    setvbuf(stdout, NULL, _IOLBF, 0);
#define AREA(name) if (count == 2 && !strcmp(arguments[1], #name)) return name(), 0
    AREA(files);
    AREA(locks);
    AREA(mappings);
    AREA(signals);
    AREA(processes);
    AREA(threads);
    AREA(polling);
    AREA(tcp);
    AREA(datagrams);
    AREA(unix_sockets);
    return 2;
}
