/* Preloaded into Redis or Valkey. The server's event loop runs only when the JVM gives it a turn, and its clocks and random numbers come
 * from the simulation.
 *
 * Where the server would block in epoll_wait, it writes its next deadline to the socket "gate" and reads the next turn, which holds the
 * monotonic and the wall clock. All three are 64-bit microseconds in native byte order. The clocks stand still during a turn.
 *
 * The environment variable ARIADNE_START holds the seed and the first values of both clocks. */
#undef _FORTIFY_SOURCE
#undef _FILE_OFFSET_BITS
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum { MICROS_PER_SECOND = 1000000, LINUX_PID_MAX = 1 << 22, FAILED = 70 };

static struct {
    int64_t monotonic, wall;
} now;

static uint64_t seed;
static pthread_t main_thread;
static int is_initialized;
static int gate = -1;

/* Background threads only free memory and close files. They keep the real clock, which their timed waits use. */
static int is_simulated(void) {
    return is_initialized && pthread_equal(pthread_self(), main_thread);
}

static uint64_t monotonic_micros(void) {
    return now.monotonic;
}

__attribute__((constructor)) static void initialize(void) {
    const char *start = getenv("ARIADNE_START");
    if (!start || sscanf(start, "%" SCNx64 " %" SCNd64 " %" SCNd64, &seed, &now.monotonic, &now.wall) != 3) _exit(FAILED);
    /* Some builds read the processor's cycle counter, unless this function pointer is already set. */
    uint64_t (**server_clock)(void) = dlsym(RTLD_DEFAULT, "getMonotonicUs");
    if (server_clock) *server_clock = monotonic_micros;
    main_thread = pthread_self();
    is_initialized = 1;
}

/* Turns */

/* The socket gets its name only when it listens, so that the JVM can connect as soon as the file exists. */
static void await_jvm(void) {
    struct sockaddr_un address = {AF_UNIX, "gate.new"};
    int listener = socket(AF_UNIX, SOCK_STREAM, 0);
    if (bind(listener, (struct sockaddr *) &address, sizeof address) || listen(listener, 1) || rename("gate.new", "gate")
        || (gate = accept(listener, NULL, NULL)) < 0) {
        perror("cannot open the socket to the JVM");
        _exit(FAILED);
    }
    close(listener);
    unlink("gate");
}

static void await_turn(int64_t deadline) {
    if (gate < 0) await_jvm();
    if (TEMP_FAILURE_RETRY(write(gate, &deadline, sizeof deadline)) != sizeof deadline
        || TEMP_FAILURE_RETRY(recv(gate, &now, sizeof now, MSG_WAITALL)) != sizeof now) {
        _exit(FAILED);
    }
}

int epoll_wait(int set, struct epoll_event *events, int capacity, int millis) {
    if (!is_simulated()) return epoll_pwait(set, events, capacity, millis, NULL);
    int64_t deadline = millis < 0 ? INT64_MAX : now.monotonic + 1000LL * millis;
    for (;;) {
        int ready = epoll_pwait(set, events, capacity, 0, NULL);
        if (ready || now.monotonic >= deadline) return ready;
        await_turn(deadline);
    }
}

/* Clocks. The allocator reads a clock before this library is initialized, so the real clock must not need dlsym. */

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (!is_simulated()) return syscall(SYS_clock_gettime, clock, time);
    int64_t micros = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ? now.wall : now.monotonic;
    *time = (struct timespec){micros / MICROS_PER_SECOND, micros % MICROS_PER_SECOND * 1000};
    return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
    (void) zone;
    struct timespec precise;
    clock_gettime(CLOCK_REALTIME, &precise);
    *time = (struct timeval){precise.tv_sec, precise.tv_nsec / 1000};
    return 0;
}

time_t time(time_t *result) {
    struct timespec precise;
    clock_gettime(CLOCK_REALTIME, &precise);
    if (result) *result = precise.tv_sec;
    return precise.tv_sec;
}

/* Lua's os.clock. Computation takes no simulated time. */
clock_t clock(void) {
    return 0;
}

/* Randomness. The server seeds its hash tables from /dev/urandom, and its other generators from the time and its process ID. */

/* No real process can have this ID. */
pid_t getpid(void) {
    return LINUX_PID_MAX + 1 + seed % (1 << 30);
}

/* After a crash, the server raises the fatal signal again. */
int kill(pid_t process, int number) {
    return syscall(SYS_kill, process == getpid() ? syscall(SYS_getpid) : process, number);
}

/* The server hashes these bytes, so they only need to depend on the seed. */
static FILE *open_seeded_bytes(void) {
    static uint64_t words[64], count;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) words[i] = seed ^ ++count * 0x9e3779b97f4a7c15;
    return fmemopen(words, sizeof words, "r");
}

static FILE *open_stream(const char *function, const char *path, const char *mode) {
    if (strcmp(path, "/dev/urandom") == 0) return open_seeded_bytes();
    FILE *(*real)(const char *, const char *) = dlsym(RTLD_NEXT, function);
    return real(path, mode);
}

FILE *fopen(const char *path, const char *mode) {
    return open_stream("fopen", path, mode);
}

FILE *fopen64(const char *path, const char *mode) {
    return open_stream("fopen64", path, mode);
}

/* Isolation. The JVM rejects the commands that need these calls, so the errors are a second line of defense. */

pid_t fork(void) {
    errno = ENOSYS;
    return -1;
}

int connect(int socket, __CONST_SOCKADDR_ARG address, socklen_t length) {
    (void) socket, (void) address, (void) length;
    errno = ENETUNREACH;
    return -1;
}

/* CONFIG GET must not reveal the name of the temporary folder. */
char *getcwd(char *buffer, size_t size) {
    if (!buffer) return strdup("/data");
    snprintf(buffer, size, "/data");
    return buffer;
}

/* The JVM decides what survives a simulated power loss. */
int fsync(int file) {
    (void) file;
    return 0;
}

int fdatasync(int file) {
    return fsync(file);
}
