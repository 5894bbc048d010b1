/* Preloaded into Redis or Valkey. The server's event loop runs only when the JVM gives it a turn, and its clocks and random numbers come
 * from the simulation.
 *
 * Where the server would block in epoll_wait, it writes a report to the socket "gate" and reads the next turn. The report holds the next
 * deadline, the keepalive options of the newest connection, and whether the server is loading its data. The turn holds the monotonic clock, the
 * wall clock and the duration of a step of loading. All times are 64-bit microseconds in native byte order. The clocks stand still during a turn.
 *
 * The environment variable ARIADNE_START holds the seed and the values of the first turn. */
#undef _FORTIFY_SOURCE
#undef _FILE_OFFSET_BITS
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <inttypes.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum { MICROS_PER_SECOND = 1000000, LINUX_PID_MAX = 1 << 22, FAILED = 70 };

static struct {
    int64_t monotonic, wall, loading_step;
} now;

static uint64_t seed;
static int is_initialized;
static int gate = -1;

static struct {
    int64_t deadline;
    int32_t keepalive_idle, keepalive_interval, keepalive_probes, is_loading;
} report = {.is_loading = 1};

static uint64_t monotonic_micros(void) {
    return now.monotonic;
}

__attribute__((constructor)) static void initialize(void) {
    const char *start = getenv("ARIADNE_START");
    if (!start || sscanf(start, "%" SCNx64 " %" SCNd64 " %" SCNd64 " %" SCNd64, &seed, &now.monotonic, &now.wall, &now.loading_step) != 4) _exit(FAILED);
    /* Some builds read the processor's cycle counter, unless this function pointer is already set. */
    uint64_t (**server_clock)(void) = dlsym(RTLD_DEFAULT, "getMonotonicUs");
    if (server_clock) *server_clock = monotonic_micros;
    is_initialized = 1;
}

/* Background threads. They free memory and close files, and some replies wait for them. Each runs only while the main thread waits, so that
 * its work is done at the same point in every run. They wait for work on condition variables without a timeout. */

enum { WORKERS_MAX = 64 };

static struct worker {
    void *(*function)(void *), *argument;
    pthread_cond_t *awaited;
    int is_due;
    sem_t may_run, has_paused;
} workers[WORKERS_MAX];

static int worker_count;
static __thread struct worker *self __attribute__((tls_model("initial-exec")));

static void run_workers(void) {
    for (int i = 0; i < worker_count; i++) {
        if (!workers[i].is_due) continue;
        workers[i].is_due = 0;
        workers[i].awaited = NULL;
        sem_post(&workers[i].may_run);
        TEMP_FAILURE_RETRY(sem_wait(&workers[i].has_paused));
        i = -1; /* it may have woken another worker */
    }
}

static void *start_worker(void *worker) {
    self = worker;
    TEMP_FAILURE_RETRY(sem_wait(&self->may_run));
    void *result = self->function(self->argument);
    sem_post(&self->has_paused);
    return result;
}

int pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*function)(void *), void *argument) {
    if (worker_count == WORKERS_MAX) return EAGAIN;
    struct worker *worker = &workers[worker_count++];
    *worker = (struct worker){.function = function, .argument = argument};
    sem_init(&worker->may_run, 0, 0);
    sem_init(&worker->has_paused, 0, 0);
    __typeof__(pthread_create) *real = dlsym(RTLD_NEXT, "pthread_create");
    int error = real(thread, attributes, start_worker, worker);
    worker->is_due = !error;
    return error;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
    pthread_mutex_unlock(mutex);
    if (self) {
        self->awaited = condition;
        sem_post(&self->has_paused);
        TEMP_FAILURE_RETRY(sem_wait(&self->may_run));
    } else {
        run_workers();
    }
    return pthread_mutex_lock(mutex);
}

int pthread_cond_broadcast(pthread_cond_t *condition) {
    for (int i = 0; i < worker_count; i++) workers[i].is_due |= workers[i].awaited == condition;
    return 0;
}

int pthread_cond_signal(pthread_cond_t *condition) {
    return pthread_cond_broadcast(condition);
}

/* Valkey polls for the end of a background job. */
int usleep(useconds_t micros) {
    (void) micros;
    if (!self) run_workers();
    return 0;
}

/* TCP. The server's listener is really the Unix socket "redis.sock". Each connection begins with the addresses of its simulated ends. */

struct __attribute__((packed)) endpoint {
    uint32_t address; /* both are in network byte order */
    uint16_t port;
};

enum { FILES_MAX = 1 << 16 };

static struct ends {
    struct endpoint client, server;
} connections[FILES_MAX];

int socket(int domain, int type, int protocol) {
    (void) protocol;
    if (domain != AF_INET && domain != AF_UNIX) return errno = EAFNOSUPPORT, -1;
    return syscall(SYS_socket, AF_UNIX, type, 0);
}

int bind(int socket, __CONST_SOCKADDR_ARG address, socklen_t length) {
    struct sockaddr_un private = {AF_UNIX, "redis.sock"};
    if (address.__sockaddr__->sa_family != AF_INET) return syscall(SYS_bind, socket, address.__sockaddr__, length);
    unlink(private.sun_path);
    return syscall(SYS_bind, socket, &private, sizeof private);
}

static int store_address(struct endpoint end, struct sockaddr *address, socklen_t *length) {
    struct sockaddr_in internet = {.sin_family = AF_INET, .sin_port = end.port, .sin_addr = {end.address}};
    memcpy(address, &internet, *length < sizeof internet ? *length : sizeof internet);
    *length = sizeof internet;
    return 0;
}

int accept4(int listener, __SOCKADDR_ARG address, socklen_t *length, int flags) {
    int client = syscall(SYS_accept4, listener, NULL, NULL, flags);
    if (client < 0) return client;
    if (client >= FILES_MAX || read(client, &connections[client], sizeof(struct ends)) != sizeof(struct ends)) abort();
    report.keepalive_idle = 0;
    store_address(connections[client].client, address.__sockaddr__, length);
    return client;
}

int getpeername(int socket, __SOCKADDR_ARG address, socklen_t *length) {
    if (socket < 0 || socket >= FILES_MAX) return errno = EBADF, -1;
    return store_address(connections[socket].client, address.__sockaddr__, length);
}

int getsockname(int socket, __SOCKADDR_ARG address, socklen_t *length) {
    if (socket < 0 || socket >= FILES_MAX) return errno = EBADF, -1;
    return store_address(connections[socket].server, address.__sockaddr__, length);
}

int setsockopt(int socket, int level, int name, const void *value, socklen_t length) {
    if (level != IPPROTO_TCP) return syscall(SYS_setsockopt, socket, level, name, value, length);
    if (name == TCP_KEEPIDLE) report.keepalive_idle = *(const int *) value;
    if (name == TCP_KEEPINTVL) report.keepalive_interval = *(const int *) value;
    if (name == TCP_KEEPCNT) report.keepalive_probes = *(const int *) value;
    return 0;
}

/* The server would lower maxclients to fit this computer's limit on open files. */
int getrlimit64(__rlimit_resource_t resource, struct rlimit64 *limit) {
    if (resource != RLIMIT_NOFILE) return prlimit64(0, resource, NULL, limit);
    *limit = (struct rlimit64){RLIM64_INFINITY, RLIM64_INFINITY};
    return 0;
}

int getrlimit(__rlimit_resource_t resource, struct rlimit *limit) {
    if (resource != RLIMIT_NOFILE) return prlimit(0, resource, NULL, limit);
    *limit = (struct rlimit){RLIM_INFINITY, RLIM_INFINITY};
    return 0;
}

/* Turns */

/* The socket gets its name only when it listens, so that the JVM can connect as soon as the file exists. */
static void await_jvm(void) {
    struct sockaddr_un address = {AF_UNIX, "gate.new"};
    int listener = socket(AF_UNIX, SOCK_STREAM, 0);
    if (bind(listener, (const struct sockaddr *) &address, sizeof address) || listen(listener, 1) || rename("gate.new", "gate")
        || (gate = accept(listener, NULL, NULL)) < 0) {
        perror("cannot open the socket to the JVM");
        _exit(FAILED);
    }
    close(listener);
    unlink("gate");
}

static void await_turn(int64_t deadline) {
    if (gate < 0) await_jvm();
    report.deadline = deadline;
    if (TEMP_FAILURE_RETRY(write(gate, &report, sizeof report)) != sizeof report
        || TEMP_FAILURE_RETRY(recv(gate, &now, sizeof now, MSG_WAITALL)) != sizeof now) {
        _exit(FAILED);
    }
}

int epoll_wait(int set, struct epoll_event *events, int capacity, int millis) {
    if (self) return epoll_pwait(set, events, capacity, millis, NULL);
    /* While the server loads its data, it polls without a timeout after every 1,024 commands. Simulated time passes in those polls. */
    report.is_loading &= millis == 0;
    for (int64_t start = now.monotonic;;) {
        int64_t deadline = millis < 0 ? INT64_MAX : start + (report.is_loading ? now.loading_step : 1000LL * millis);
        run_workers();
        int ready = epoll_pwait(set, events, capacity, 0, NULL);
        if (ready || now.monotonic >= deadline) return ready;
        await_turn(deadline);
    }
}

/* Clocks. The allocator reads a clock before this library is initialized, so the real clock must not need dlsym. */

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (!is_initialized) return syscall(SYS_clock_gettime, clock, time);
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
