/* Preloaded into PostgreSQL to run it in lockstep with a simulation. Backend.java is the other half of the protocol.
 *
 * A backend runs only during a turn. A turn brings the simulated time and the client's bytes, and ends where the backend would wait in
 * epoll_wait, or where it is preempted. The backend's socket carries turns and reports, and the client's stream exists only in memory, so that no
 * kernel buffer affects the order of events. All processes have simulated process IDs and seeded randomness. Outside backends, the clock stands
 * still.
 *
 * The library needs no PostgreSQL headers. It finds a few symbols of the server at run time. */
#undef _FORTIFY_SOURCE
#undef _FILE_OFFSET_BITS
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define REAL(name) ({ static __typeof__(name) *real; if (!real) real = dlsym(RTLD_NEXT, #name); real; })
#define NEVER INT64_MAX

/* All times are in microseconds. */
struct __attribute__((packed)) endpoint { uint32_t address; uint16_t port; };              /* in network byte order */
struct greeting { int64_t pid, seed, monotonic, epoch; struct endpoint client, server; };  /* the test's own sessions have no endpoints */
struct turn { int64_t monotonic, epoch, signal, has_hung_up, may_preempt, length; }; /* the client's bytes follow */
struct report { int32_t type, length; };                                /* the payload follows */
enum { OUTPUT = 'O', SIGNALLED = 'S', WAITING = 'W', REJECTED = 'R', EXITED = 'X', TCP_OPTIONS = 'K', NEEDS_DATABASE = 'D' };

static struct {
    int *process_type;
    const char *(*describe_type)(int);
    uint32_t **wait_event;
    const char *(*describe_wait)(uint32_t);
    volatile sig_atomic_t *is_shutting_down;
    uint64_t *last_commit;
    void (*flush_wal)(uint64_t);
    int *max_connections;
    struct { int change_count, pid; } **activity; /* the start of this backend's row in pg_stat_activity */
    char **data_folder, *program, *library_folder;
    void (*find_share_folder)(const char *, char *);
    void (**executor_start_hook)(void *, int), (*executor_start)(void *, int);
    void (*register_transaction_callback)(void (*)(int, void *), void *);
    uint32_t (*transaction_id)(void); /* zero until the transaction writes */
    volatile uint32_t *interrupt_holdoffs;
} server;

enum { FIRST_PID = 100, PROCESSES_MAX = 4096 };
static struct process { pid_t simulated, real; } *processes; /* shared by the postmaster and its children; NULL in other programs */
static pid_t own_pid = FIRST_PID;

static int64_t monotonic, epoch, alarm_at = NEVER;
static uint64_t random_state;

/* SplitMix64. */
static uint64_t next_random(uint64_t *state) {
    uint64_t mixed = *state += 0x9e3779b97f4a7c15;
    mixed = (mixed ^ mixed >> 30) * 0xbf58476d1ce4e5b9;
    mixed = (mixed ^ mixed >> 27) * 0x94d049bb133111eb;
    return mixed ^ mixed >> 31;
}

static int client = -1;          /* the socket, which is set only in backends */
static int accepted = -1;        /* the socket that the postmaster has just accepted */
static struct greeting greeting; /* of that socket */

static void *require_symbol(const char *name) {
    void *address = dlsym(RTLD_DEFAULT, name);
    if (!address) {
        fprintf(stderr, "This build of PostgreSQL lacks the symbol %s, which Ariadne needs.\n", name);
        _exit(1);
    }
    return address;
}

__attribute__((constructor)) static void initialize(void) {
    const char *start = getenv("ARIADNE_EPOCH_MICROS");
    epoch = start ? atoll(start) : 0;
    server.process_type = dlsym(RTLD_DEFAULT, "MyBackendType");
    if (!server.process_type) return; /* initdb, or its shell */
    server.describe_type = require_symbol("GetBackendTypeDesc");
    server.wait_event = require_symbol("my_wait_event_info");
    server.describe_wait = require_symbol("pgstat_get_wait_event");
    server.is_shutting_down = require_symbol("ShutdownRequestPending");
    server.last_commit = require_symbol("XactLastCommitEnd");
    server.flush_wal = require_symbol("XLogFlush");
    server.max_connections = require_symbol("MaxConnections");
    server.activity = require_symbol("MyBEEntry");
    server.data_folder = require_symbol("DataDir");
    server.program = require_symbol("my_exec_path");
    server.library_folder = require_symbol("pkglib_path");
    server.find_share_folder = require_symbol("get_share_path");
    server.executor_start_hook = require_symbol("ExecutorStart_hook");
    server.executor_start = require_symbol("standard_ExecutorStart");
    server.register_transaction_callback = require_symbol("RegisterXactCallback");
    server.transaction_id = require_symbol("GetTopTransactionIdIfAny");
    server.interrupt_holdoffs = require_symbol("InterruptHoldoffCount");
    processes = mmap(NULL, PROCESSES_MAX * sizeof *processes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (processes == MAP_FAILED) abort();
    processes[0] = (struct process){FIRST_PID, syscall(SYS_getpid)};
}

/* Reports. */

static char reports[1 << 16];
static size_t reports_length;

/* Transfers all bytes over the socket, which PostgreSQL has made non-blocking. Exits if the JVM has closed it. */
static void transfer(int socket, char *bytes, size_t length, short direction) {
    while (length > 0) {
        ssize_t count = direction == POLLIN ? read(socket, bytes, length) : write(socket, bytes, length);
        if (count > 0) {
            bytes += count;
            length -= count;
        } else if (count < 0 && (errno == EAGAIN || errno == EINTR)) {
            poll(&(struct pollfd){socket, direction, 0}, 1, -1);
        } else {
            _exit(2);
        }
    }
}

static void flush_reports(void) {
    transfer(client, reports, reports_length, POLLOUT);
    reports_length = 0;
}

static void report(int type, const void *payload, size_t length) {
    struct report header = {type, length};
    if (reports_length + sizeof header + length > sizeof reports) flush_reports();
    memcpy(reports + reports_length, &header, sizeof header);
    memcpy(reports + reports_length + sizeof header, payload, length);
    reports_length += sizeof header + length;
}

/* Ends the run. The reason completes the phrase "it ...". */
__attribute__((noreturn)) static void reject(const char *reason) {
    report(REJECTED, reason, strlen(reason));
    flush_reports();
    for (;;) pause();
}

/* The WAL writer is frozen, so nothing else would write an asynchronous commit. */
static void flush_commits(void) {
    static uint64_t flushed;
    if (flushed != *server.last_commit) server.flush_wal(flushed = *server.last_commit);
}

static void report_exit(void) {
    report(EXITED, "", 0);
    flush_reports();
}

/* The client's stream. */

static char *input;
static size_t input_start, input_end;
static bool has_hung_up;
static int client_set = -1; /* the epoll set that contains the client's socket */
static struct epoll_event client_interest;

ssize_t recv(int socket, void *buffer, size_t size, int flags) {
    if (client < 0 || socket != client) return REAL(recv)(socket, buffer, size, flags);
    size_t count = size < input_end - input_start ? size : input_end - input_start;
    if (count == 0) return has_hung_up ? 0 : (errno = EAGAIN, -1);
    memcpy(buffer, input + input_start, count);
    if (!(flags & MSG_PEEK)) input_start += count;
    return count;
}

ssize_t send(int socket, const void *buffer, size_t size, int flags) {
    if (client < 0 || socket != client) return REAL(send)(socket, buffer, size, flags);
    if (has_hung_up) return errno = EPIPE, -1;
    size_t count = size < sizeof reports / 2 ? size : sizeof reports / 2;
    report(OUTPUT, buffer, count);
    return count;
}

int epoll_ctl(int set, int operation, int file, struct epoll_event *interest) {
    if (client < 0 || file != client) return REAL(epoll_ctl)(set, operation, file, interest);
    client_set = operation == EPOLL_CTL_DEL ? -1 : set;
    if (client_set >= 0) client_interest = *interest;
    return 0;
}

static uint32_t client_events(void) {
    uint32_t ready = EPOLLOUT | (input_start < input_end ? EPOLLIN : 0) | (has_hung_up ? EPOLLIN | EPOLLRDHUP : 0);
    return ready & client_interest.events;
}

/* TCP. PostgreSQL sees the addresses of the simulated connection, and the JVM applies the options that PostgreSQL sets. */

static struct { int32_t idle, interval, probes, user_timeout_millis; } tcp_options;
static bool has_new_tcp_options;

static bool is_tcp(int socket) {
    return socket >= 0 && (socket == client || socket == accepted) && greeting.client.port;
}

static int store_address(struct endpoint end, struct sockaddr *address, socklen_t *length) {
    struct sockaddr_in internet = {.sin_family = AF_INET, .sin_port = end.port, .sin_addr = {end.address}};
    memcpy(address, &internet, *length < sizeof internet ? *length : sizeof internet);
    *length = sizeof internet;
    return 0;
}

int accept(int listener, struct sockaddr *address, socklen_t *length) {
    accepted = REAL(accept)(listener, address, length);
    if (accepted < 0) return accepted;
    transfer(accepted, (char *) &greeting, offsetof(struct greeting, server) + sizeof greeting.server, POLLIN);
    tcp_options = (__typeof__(tcp_options)){7200, 75, 9, 0}; /* the defaults of Linux */
    has_new_tcp_options = is_tcp(accepted);
    if (is_tcp(accepted)) {
        *length = sizeof(struct sockaddr_in);
        store_address(greeting.client, address, length);
    }
    return accepted;
}

int getsockname(int socket, struct sockaddr *address, socklen_t *length) {
    return is_tcp(socket) ? store_address(greeting.server, address, length) : REAL(getsockname)(socket, address, length);
}

static int32_t *tcp_option(int name) {
    return name == TCP_KEEPIDLE ? &tcp_options.idle
         : name == TCP_KEEPINTVL ? &tcp_options.interval
         : name == TCP_KEEPCNT ? &tcp_options.probes
         : name == TCP_USER_TIMEOUT ? &tcp_options.user_timeout_millis : NULL;
}

int getsockopt(int socket, int level, int name, void *value, socklen_t *length) {
    if (!is_tcp(socket) || level != IPPROTO_TCP || !tcp_option(name)) return REAL(getsockopt)(socket, level, name, value, length);
    *(int *) value = *tcp_option(name);
    return 0;
}

int setsockopt(int socket, int level, int name, const void *value, socklen_t length) {
    if (!is_tcp(socket) || level != IPPROTO_TCP) return REAL(setsockopt)(socket, level, name, value, length);
    if (!tcp_option(name)) return 0;
    int number = *(const int *) value, linux_max = name == TCP_KEEPCNT ? 127 : 32767;
    if (name != TCP_USER_TIMEOUT && (number < 1 || number > linux_max)) return errno = EINVAL, -1;
    *tcp_option(name) = number;
    has_new_tcp_options = true;
    return 0;
}

/* The setting log_hostname must not query a real name server. */
int getnameinfo(const struct sockaddr *address, socklen_t length, char *host, socklen_t host_size, char *port, socklen_t port_size, int flags) {
    return REAL(getnameinfo)(address, length, host, host_size, port, port_size, flags | NI_NUMERICHOST);
}

/* Turns. */

static bool may_preempt;

/* The request that the backend is working on. */
static struct { uint64_t statements; uint32_t earlier_transaction; } request;

/* Between its turns, a session of the test is missing from pg_stat_activity, so that clients do not see it. */
static void show_activity(bool is_visible) {
    if (!greeting.client.port && *server.activity) (*server.activity)->pid = is_visible ? own_pid : 0;
}

static void receive_input(size_t length) {
    if (length == 0) return;
    size_t unread = input_end - input_start;
    if (unread > 0) memmove(input, input + input_start, unread);
    if (!(input = realloc(input, unread + length))) abort();
    transfer(client, input + unread, length, POLLIN);
    input_start = 0;
    input_end = unread + length;
}

/* Ends this turn and waits for the next. Signals from other backends stay pending until then. */
static void await_turn(int64_t deadline, const char *wait_event) {
    flush_commits();
    sigset_t all, before;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);
    show_activity(false);
    if (has_new_tcp_options) report(TCP_OPTIONS, &tcp_options, sizeof tcp_options);
    has_new_tcp_options = false;
    struct { int64_t deadline; char event[64]; } waiting = {deadline, ""};
    strncpy(waiting.event, wait_event, sizeof waiting.event - 1);
    report(WAITING, &waiting, sizeof waiting.deadline + strlen(waiting.event));
    flush_reports();

    struct turn turn;
    transfer(client, (char *) &turn, sizeof turn, POLLIN);
    receive_input(turn.length);
    show_activity(true);
    monotonic = turn.monotonic;
    epoch = turn.epoch;
    has_hung_up = turn.has_hung_up;
    may_preempt = turn.may_preempt;
    sigprocmask(SIG_SETMASK, &before, NULL);
    if (turn.signal) raise(turn.signal);
    if (monotonic >= alarm_at) {
        alarm_at = NEVER;
        raise(SIGALRM);
    }
}

/* The WAL writer would write at moments that depend on the real clock, and so change what survives a crash. It starts when the server accepts
 * connections, so its file also announces that the server is ready. */
static void freeze_wal_writer(void) {
    close(open("../ready", O_CREAT | O_WRONLY, 0600));
    sigset_t all, before;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);
    while (!*server.is_shutting_down) sigsuspend(&before);
    sigprocmask(SIG_SETMASK, &before, NULL);
}

/* The checkpointer takes no turns. It runs while the backend that waits for it still has the turn. */
static bool waits_for_checkpointer(const char *event) {
    return !strncmp(event, "Checkpoint", strlen("Checkpoint")) || !strcmp(event, "RegisterSyncRequest");
}

int epoll_wait(int set, struct epoll_event *events, int capacity, int millis) {
    if (client < 0) {
        if (processes && !strcmp(server.describe_type(*server.process_type), "walwriter")) freeze_wal_writer();
        return REAL(epoll_wait)(set, events, capacity, millis);
    }
    const char *event = **server.wait_event ? server.describe_wait(**server.wait_event) : "";
    if (waits_for_checkpointer(event)) return REAL(epoll_wait)(set, events, capacity, millis);
    int64_t timeout_at = millis < 0 ? NEVER : monotonic + 1000LL * millis;
    for (;;) {
        int count = REAL(epoll_wait)(set, events, capacity, 0);
        if (count == 0 && set == client_set && client_events()) {
            events[count++] = (struct epoll_event){client_events(), client_interest.data};
        }
        if (count != 0 || monotonic >= timeout_at) return count;
        if (!strcmp(event, "ClientRead")) request = (__typeof__(request)){0, server.transaction_id()};
        await_turn(alarm_at < timeout_at ? alarm_at : timeout_at, event);
    }
}

/* Preemption. Other sessions can run between the steps of one request, because the backend sometimes lets simulated time pass there. */

enum { PREEMPTION_MICROS = 1000, PRE_COMMIT_EVENT = 5 };
static uint64_t preemption_state;

/* Preempts the backend with a probability of 1 / odds. A backend that holds off interrupts may own a lightweight lock, for which another backend
 * would wait without ending its turn. */
static void maybe_preempt(uint64_t odds) {
    if (*server.interrupt_holdoffs || next_random(&preemption_state) % odds) return;
    for (int64_t end = monotonic + PREEMPTION_MICROS; may_preempt && monotonic < end;) {
        await_turn(alarm_at < end ? alarm_at : end, "Preempted");
    }
}

/* The number of preemptions grows with the logarithm of a batch's size. Internal queries, such as the checks of foreign keys, have flags. */
static void start_statement(void *query, int flags) {
    if (!flags && ++request.statements > 1) maybe_preempt(request.statements);
    server.executor_start(query, flags);
}

/* If an earlier request has made the transaction's first write, other sessions have already had a chance to run before the commit. */
static void before_commit(int event, void *unused) {
    (void) unused;
    uint32_t transaction = server.transaction_id();
    if (event == PRE_COMMIT_EVENT && transaction && transaction != request.earlier_transaction) maybe_preempt(2);
}

static void enable_preemption(uint64_t seed) {
    preemption_state = ~seed;
    if (*server.executor_start_hook) server.executor_start = *server.executor_start_hook; /* of a preloaded library */
    *server.executor_start_hook = start_statement;
    server.register_transaction_callback(before_commit, NULL);
}

/* Processes. */

static struct process *find_process(pid_t simulated) {
    for (int i = 0; i < PROCESSES_MAX; i++) {
        if (processes[i].simulated == simulated) return &processes[i];
    }
    return NULL;
}

static void become_backend(int socket) {
    client = socket;
    random_state = greeting.seed;
    monotonic = greeting.monotonic;
    epoch = greeting.epoch;
    --*server.max_connections; /* see open */
    if (is_tcp(socket)) enable_preemption(greeting.seed);
    atexit(report_exit);
}

pid_t fork(void) {
    if (!processes) return REAL(fork)();
    if (client >= 0) reject("starts a process");
    static pid_t last_helper = FIRST_PID;
    int socket = accepted;
    accepted = -1;
    struct process *child = find_process(0);
    if (!child) return errno = EAGAIN, -1;
    pid_t simulated = socket >= 0 ? greeting.pid : ++last_helper;
    *child = (struct process){simulated, 0};
    pid_t real = REAL(fork)();
    if (real < 0) return child->simulated = 0, -1;
    child->real = real ? real : syscall(SYS_getpid); /* either side may run first */
    if (real) return simulated;
    own_pid = simulated;
    if (socket >= 0) become_backend(socket);
    return 0;
}

pid_t getpid(void) {
    return processes ? own_pid : syscall(SYS_getpid);
}

pid_t waitpid(pid_t pid, int *status, int options) {
    pid_t real = REAL(waitpid)(pid, status, options); /* PostgreSQL waits only for any child */
    for (int i = 0; processes && real > 0 && i < PROCESSES_MAX; i++) {
        pid_t simulated = processes[i].simulated;
        if (simulated && processes[i].real == real) return processes[i].simulated = 0, simulated;
    }
    return real;
}

/* A negative ID names a backend's process group, which contains only that backend. No process outside the server can be signalled. */
int kill(pid_t pid, int number) {
    if (!processes) return syscall(SYS_kill, pid, number);
    int32_t simulated = abs(pid);
    struct process *target = simulated ? find_process(simulated) : NULL;
    if (!target || !target->real) return errno = ESRCH, -1;
    if (client >= 0 && number && simulated == FIRST_PID) reject("signals the postmaster");
    if (client >= 0 && number && simulated != own_pid) report(SIGNALLED, &simulated, sizeof simulated);
    return syscall(SYS_kill, target->real, number);
}

FILE *popen(const char *command, const char *mode) {
    if (client >= 0) reject("runs a program");
    return REAL(popen)(command, mode);
}

int system(const char *command) {
    if (client >= 0) reject("runs a program");
    return REAL(system)(command);
}

int connect(int socket, const struct sockaddr *address, socklen_t length) {
    if (client >= 0) reject("opens a connection");
    return REAL(connect)(socket, address, length);
}

int getaddrinfo(const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **result) {
    if (client >= 0 && !(hints && hints->ai_flags & AI_NUMERICHOST)) reject("opens a connection");
    return REAL(getaddrinfo)(host, port, hints, result);
}

/* initdb requires a user name, which a user in a container may not have. */
struct passwd *getpwuid(uid_t user) {
    static struct passwd entry = {.pw_name = "postgres", .pw_passwd = "x", .pw_gecos = "", .pw_dir = "/", .pw_shell = "/bin/sh"};
    entry.pw_uid = user;
    return &entry;
}

/* Files. A backend may change only its data directory. PostgreSQL's own code may also read the installation. Third-party libraries such as ICU
 * keep their data in unknown places, so their reads are not checked. */

static bool is_inside(const char *path, const char *folder) {
    size_t length = strlen(folder);
    return !strncmp(path, folder, length) && (path[length] == '/' || !path[length]);
}

static bool is_installed(const char *path) {
    char share_folder[PATH_MAX];
    server.find_share_folder(server.program, share_folder);
    const char *suffix = strrchr(path, '.');
    return is_inside(path, share_folder) || is_inside(path, server.library_folder) || strstr(path, "/share/zoneinfo")
        || (suffix && !strcmp(suffix, ".so"));
}

/* In conda's layout, third-party libraries share a folder with PostgreSQL's modules. Only their names begin with "lib". */
static bool is_code_of_postgresql(void *address) {
    Dl_info code, program;
    return dladdr(address, &code) && dladdr(server.process_type, &program)
        && (code.dli_fbase == program.dli_fbase
            || (is_inside(code.dli_fname, server.library_folder) && strncmp(basename(code.dli_fname), "lib", 3)));
}

/* Few runs use the three databases that initdb creates, so the JVM copies each of them when a backend first needs its files. */
static void require_database(const char *path) {
    static bool is_present[10];
    if (strncmp(path, "base/", 5) || path[5] < '1' || path[5] > '9' || (path[6] && path[6] != '/')) return;
    int32_t oid = path[5] - '0';
    if (is_present[oid]) return;
    is_present[oid] = true;
    report(NEEDS_DATABASE, &oid, sizeof oid);
    flush_reports();
    transfer(client, &(char){0}, 1, POLLIN);
}

static void check_path(const char *path, bool is_write, void *caller) {
    if (client < 0) return;
    require_database(path);
    bool goes_up = is_inside(path, "..") || strstr(path, "/../");
    if (!goes_up && (path[0] != '/' || is_inside(path, *server.data_folder) || !strcmp(path, "/dev/null"))) return;
    if (!is_write && ((!goes_up && is_installed(path)) || !is_code_of_postgresql(caller))) return;
    char reason[300];
    snprintf(reason, sizeof reason, "%s the real file %s", is_write ? "writes" : "reads", path);
    reject(reason);
}

#define CHECK(path, is_write) check_path(path, is_write, __builtin_return_address(0))

static int open_file(const char *path, int flags, va_list rest, void *caller) {
    check_path(path, (flags & O_ACCMODE) != O_RDONLY || flags & (O_CREAT | O_TRUNC), caller);
    /* The postmaster creates this file after it has read its settings, and before it sizes its shared memory. The extra slot is for the session
     * of the test. */
    static bool has_extra_slot;
    if (processes && !has_extra_slot && flags & O_EXCL && !strcmp(path, "postmaster.pid")) {
        has_extra_slot = true;
        ++*server.max_connections;
    }
    bool has_mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE;
    return openat(AT_FDCWD, path, flags, has_mode ? va_arg(rest, mode_t) : 0);
}

int open(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int file = open_file(path, flags, rest, __builtin_return_address(0));
    va_end(rest);
    return file;
}

int open64(const char *path, int flags, ...) __attribute__((alias("open")));

FILE *fopen(const char *path, const char *mode) {
    CHECK(path, strpbrk(mode, "wa+"));
    return REAL(fopen)(path, mode);
}

FILE *fopen64(const char *path, const char *mode) __attribute__((alias("fopen")));

#if __GLIBC_PREREQ(2, 33)
int stat(const char *path, struct stat *status) { return CHECK(path, false), REAL(stat)(path, status); }
int __xstat(int version, const char *path, struct stat *status) { return (void) version, CHECK(path, false), REAL(stat)(path, status); }
#else
int __xstat(int version, const char *path, struct stat *status) { return CHECK(path, false), REAL(__xstat)(version, path, status); }
#endif

DIR *opendir(const char *path) { return CHECK(path, false), REAL(opendir)(path); }
int access(const char *path, int mode) { return CHECK(path, false), REAL(access)(path, mode); }
int chmod(const char *path, mode_t mode) { return CHECK(path, true), REAL(chmod)(path, mode); }
int mkdir(const char *path, mode_t mode) { return CHECK(path, true), REAL(mkdir)(path, mode); }
int unlink(const char *path) { return CHECK(path, true), REAL(unlink)(path); }
int rename(const char *from, const char *to) { return CHECK(from, true), CHECK(to, true), REAL(rename)(from, to); }

/* Shared memory. */

/* The lock tables hash addresses in shared memory, so that memory has the same address in every run. */
void *mmap(void *address, size_t length, int protection, int flags, int file, off_t offset) {
    bool is_main_segment = processes && !address && (flags & MAP_SHARED) && (flags & MAP_ANONYMOUS) && length > 1 << 20;
    return (void *) syscall(SYS_mmap, is_main_segment ? (void *) 0x3000000000 : address, length, protection, flags, file, offset);
}

/* Named segments would outlive a killed server. Anonymous memory replaces them, because only their creator and its children use them. */
static size_t segment_size;

int shmget(key_t key, size_t size, int flags) {
    (void) key;
    segment_size = size;
    return flags & IPC_CREAT ? 1 : (errno = ENOENT, -1);
}

void *shmat(int id, const void *address, int flags) {
    (void) id, (void) address, (void) flags;
    return (void *) syscall(SYS_mmap, NULL, segment_size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0L);
}

int shmdt(const void *address) {
    (void) address;
    return 0;
}

int shmctl(int id, int command, struct shmid_ds *status) {
    (void) id, (void) status;
    return command == IPC_RMID ? 0 : (errno = EINVAL, -1);
}

int shm_open(const char *name, int flags, mode_t mode) {
    (void) name, (void) flags, (void) mode;
    return errno = ENOSYS, -1;
}

/* Time. */

int setitimer(__itimer_which_t which, const struct itimerval *value, struct itimerval *old) {
    if (client < 0) return REAL(setitimer)(which, value, old);
    int64_t delay = 1000000LL * value->it_value.tv_sec + value->it_value.tv_usec;
    alarm_at = delay ? monotonic + delay : NEVER;
    return 0;
}

int gettimeofday(struct timeval *now, void *zone) {
    (void) zone;
    *now = (struct timeval){epoch / 1000000, epoch % 1000000};
    return 0;
}

time_t time(time_t *now) {
    if (now) *now = epoch / 1000000;
    return epoch / 1000000;
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    const int64_t origin = 1000000000; /* PostgreSQL treats a reading of zero as a stopwatch that has not started */
    int64_t micros = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ? epoch : origin + monotonic;
    *now = (struct timespec){micros / 1000000, micros % 1000000 * 1000};
    return 0;
}

int getrusage(__rusage_who_t who, struct rusage *usage) {
    (void) who;
    memset(usage, 0, sizeof *usage);
    return 0;
}

/* Randomness. PostgreSQL takes all of it from OpenSSL, including the seeds of random() and of ANALYZE. */

int RAND_bytes(unsigned char *bytes, int count) {
    for (int i = 0; i < count; i++) bytes[i] = next_random(&random_state);
    return 1;
}

int RAND_status(void) {
    return 1;
}

int RAND_poll(void) {
    return 1;
}

/* The extension uuid-ossp calls these two functions of libuuid. */

static void set_uuid_version(unsigned char *uuid, int version) {
    uuid[6] = (uuid[6] & 0x0f) | version << 4;
    uuid[8] = (uuid[8] & 0x3f) | 0x80;
}

void uuid_generate_random(unsigned char *uuid) {
    RAND_bytes(uuid, 16);
    set_uuid_version(uuid, 4);
}

void uuid_generate_time(unsigned char *uuid) {
    static const int shifts[] = {24, 16, 8, 0, 40, 32, 56, 48};
    uint64_t ticks = 10 * epoch + 0x01b21dd213814000; /* 100 ns since 1582 */
    for (int i = 0; i < 8; i++) uuid[i] = ticks >> shifts[i];
    RAND_bytes(uuid + 8, 8);
    set_uuid_version(uuid, 1);
}
