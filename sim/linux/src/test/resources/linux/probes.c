/* Usage: probes MODULE [PROBE...]
 *
 * Prints "> name" before each probe, and then "= " with what the probe has observed. No result is expected here: .ci/checks/linux-conformance and
 * SystemCallsTest compare the output on a machine with that on the real kernel. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <net/if.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>
#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#include <x86intrin.h>

#define LENGTH(array) ((int) (sizeof array / sizeof *array))

static char **selected;
static int has_probe;

/* Ends the previous probe, and begins the next one if it is selected. */
static int probe(const char *format, ...) {
    char name[99];
    va_list values;
    va_start(values, format);
    vsnprintf(name, sizeof name, format, values);
    va_end(values);
    if (has_probe) puts("");
    has_probe = !*selected;
    for (char **each = selected; *each; each++) has_probe |= !strcmp(*each, name);
    if (has_probe) printf("> %s\n=", name);
    return has_probe;
}

static long show(long result) {
    result < 0 ? printf(" %s", strerrorname_np(errno)) : printf(" %ld", result);
    return result;
}

/* The tracer's own traps raise SIGSEGV and SIGTRAP, for which Linux resets a blocked or ignored signal. */

static sigjmp_buf after_fault;
static volatile int is_released;

static void on_fault(int number) {
    siglongjmp(after_fault, number);
}

static void *release_later(void *unused) {
    usleep(100);
    is_released = 1;
    return unused;
}

static void read_cycles(void) {
    __rdtsc();
}

static void spin(void) {
    while (!is_released) _mm_pause();
}

static void loop(void) {
    while (!is_released) {}
}

static void compute(void) {
    for (volatile long i = 0; i < 40000000; i++) {}
}

static void (*trap)(void);

static void trap_in_handler(int number) {
    (void) number;
    trap();
}

static void show_signal(int number) {
    sigset_t set;
    struct sigaction action;
    sigprocmask(SIG_BLOCK, NULL, &set);
    sigaction(number, NULL, &action);
    printf(" blocked=%d", sigismember(&set, number));
    printf(" handler=%s", action.sa_handler == SIG_DFL ? "default" : action.sa_handler == SIG_IGN ? "ignore" : "own");
}

/* Causes two traps with the given state of a signal, and then raises that signal twice with a real fault. */
static void survive_traps(int number, const char *action, const char *mask) {
    void (*handler)(int) = !strcmp(action, "default") ? SIG_DFL : !strcmp(action, "ignored") ? SIG_IGN : on_fault;
    sigaction(number, &(struct sigaction){.sa_handler = on_fault}, NULL);
    sigaction(number, &(struct sigaction){.sa_handler = handler, .sa_flags = strcmp(action, "once") ? 0 : SA_RESETHAND}, NULL);
    sigset_t set;
    sigemptyset(&set), sigaddset(&set, number);
    sigaction(SIGUSR1, &(struct sigaction){.sa_handler = trap_in_handler, .sa_mask = set}, NULL);
    pthread_t thread;
    pthread_create(&thread, NULL, release_later, NULL);
    if (!strcmp(mask, "blocked")) sigprocmask(SIG_BLOCK, &set, NULL);
    strcmp(mask, "in_handler") ? trap() : (void) raise(SIGUSR1);
    trap();
    show_signal(number);
    sigprocmask(SIG_UNBLOCK, &set, NULL);
    for (volatile int faults = 0; faults < 2; faults++) {
        if (!sigsetjmp(after_fault, 1)) {
            if (number == SIGTRAP) __asm__ volatile("int3");
            else __asm__ volatile("movb $0, 8");
        }
        read_cycles();
        show_signal(number);
    }
}

static void traps(void) {
    const struct { const char *name; void (*run)(void); int signal; } kinds[] = {
        {"rdtsc", read_cycles, SIGSEGV}, {"pause", spin, SIGTRAP}, {"loop", loop, SIGTRAP}, {"computation", compute, SIGTRAP}};
    const char *actions[] = {"default", "ignored", "handled", "once"}, *masks[] = {"unblocked", "blocked", "in_handler"};
    for (int i = 0; i < LENGTH(kinds) * LENGTH(actions) * LENGTH(masks); i++) {
        int kind = i % LENGTH(kinds), action = i / LENGTH(kinds) % LENGTH(actions), mask = i / LENGTH(kinds) / LENGTH(actions), status;
        if (!probe("%s.%s.%s", kinds[kind].name, actions[action], masks[mask])) continue;
        trap = kinds[kind].run;
        if (!fork()) survive_traps(kinds[kind].signal, actions[action], masks[mask]), _exit(0);
        wait(&status);
        printf(" status=%d", status & ~0x80);
    }
}

/* Socket tables. The ports are fixed, so this module needs a network of its own. */

static struct sockaddr_storage address(int family, const char *host, int port) {
    struct sockaddr_storage any = {.ss_family = family};
    struct sockaddr_in *ipv4 = (void *) &any;
    ipv4->sin_port = htons(port);
    inet_pton(family, host, family == AF_INET ? (void *) &ipv4->sin_addr : &((struct sockaddr_in6 *) &any)->sin6_addr);
    return any;
}

static int bound(int type, const char *host, int port) {
    struct sockaddr_storage local = address(strchr(host, ':') ? AF_INET6 : AF_INET, host, port);
    int descriptor = socket(local.ss_family, type | SOCK_CLOEXEC, 0);
    if (bind(descriptor, (void *) &local, sizeof local)) show(-1);
    return descriptor;
}

static int connected(int type, const char *host, int from, int to) {
    struct sockaddr_storage peer = address(strchr(host, ':') ? AF_INET6 : AF_INET, host, to);
    int descriptor = bound(type, host, from);
    if (connect(descriptor, (void *) &peer, sizeof peer)) show(-1);
    return descriptor;
}

static int listening(int descriptor) {
    listen(descriptor, 5);
    return descriptor;
}

static int local_socket(int type, const char *name, int (*action)(int, __CONST_SOCKADDR_ARG, socklen_t)) {
    struct sockaddr_un path = {.sun_family = AF_UNIX};
    strcpy(path.sun_path, name);
    if (*name == '@') *path.sun_path = 0;
    int descriptor = socket(AF_UNIX, type | SOCK_CLOEXEC, 0);
    if (action(descriptor, (struct sockaddr *) &path, offsetof(struct sockaddr_un, sun_path) + strlen(name))) show(-1);
    return descriptor;
}

/* Creates a socket in each state. */
static void create_sockets(void) {
    int server = listening(bound(SOCK_STREAM, "127.0.0.1", 4001)), dual = listening(bound(SOCK_STREAM, "::", 4002));
    send(connected(SOCK_STREAM, "127.0.0.1", 4011, 4001), "unread", 6, 0), accept4(server, NULL, NULL, SOCK_CLOEXEC);
    shutdown(connected(SOCK_STREAM, "127.0.0.1", 4012, 4001), SHUT_WR), accept4(server, NULL, NULL, SOCK_CLOEXEC);
    send(connected(SOCK_STREAM, "127.0.0.1", 4013, 4001), "queued", 6, 0);
    connected(SOCK_STREAM, "127.0.0.1", 4014, 4002), accept4(dual, NULL, NULL, SOCK_CLOEXEC);
    connected(SOCK_STREAM, "::1", 4015, 4002), accept4(dual, NULL, NULL, SOCK_CLOEXEC);
    listening(bound(SOCK_STREAM, "0.0.0.0", 4003));
    close(listening(bound(SOCK_STREAM, "0.0.0.0", 4004)));
    bound(SOCK_STREAM, "0.0.0.0", 4005);
    bound(SOCK_DGRAM, "0.0.0.0", 4006), bound(SOCK_DGRAM, "::1", 4007), connected(SOCK_DGRAM, "127.0.0.1", 4016, 4006);
    unlink("probe.sock");
    int local = listening(local_socket(SOCK_STREAM, "probe.sock", bind));
    local_socket(SOCK_STREAM, "probe.sock", connect), accept4(local, NULL, NULL, SOCK_CLOEXEC);
    local_socket(SOCK_STREAM, "probe.sock", connect);
    local_socket(SOCK_DGRAM, "@probe.datagrams", bind), listening(local_socket(SOCK_SEQPACKET, "@probe.packets", bind));
    usleep(300000); /* lets delayed acknowledgements arrive */
}

static void socket_tables(void) {
#define TABLE(file) "awk '{ print $2, $3, $4, $5, $10 == 0 }' /proc/" file
    const struct { const char *name, *command; } commands[] = {
        {"tcp", TABLE("net/tcp")}, {"tcp6", TABLE("net/tcp6")}, {"udp", TABLE("self/net/udp")}, {"udp6", TABLE("$PPID/net/udp6")},
        {"headers", "cd /proc/net; head -qn1 tcp tcp6 udp6 raw raw6 unix"},
        {"unix", "awk '/probe/ { print $3, $4, $5, $6, $7 == 0, $8 }' /proc/net/unix"},
        {"ss.connections", "ss -Htnp 2>&1"}, {"ss.udp", "ss -Huanp 2>&1"}, {"ss.filter", "ss -Htn 'sport = :4001' 2>&1"},
        {"ss.listeners", "ss -Hltnp 2>&1 | awk '{ sub(/\\[::]|0.0.0.0/, \"*\", $4); print $1, $2, $4, $6 }'"},
        {"ss.backlog", "ss -Hltn 'sport = :4001' 2>&1"},
        {"ss.unix", "ss -Hlxp 2>&1 | awk '/probe|annot/ { print $1, $2, $5, $9 }'"},
        {"netstat.inet", "netstat -tuanp 2>&1 | grep -v '^(\\|^ will'"},
        {"netstat.unix", "netstat -xap 2>&1 | grep 'probe\\.' | cut -c13-"},
        {"lsof", "lsof -wnPi -FcnPT -Ts 2>&1 | grep -v '^p'"},
    };
    create_sockets();
    for (int i = 0; i < LENGTH(commands); i++) {
        char line[500];
        if (!probe(commands[i].name)) continue;
        snprintf(line, sizeof line, "(%s) | sed -E 's/\\b%d\\b/PID/g; s/[0-9]+ +PID/PID/; s/[0-9]+ +- /- /; s/ +/ /g' | sort | tr '\\n' ';'",
                 commands[i].command, getpid());
        printf(" ");
        show(system(line));
    }
    unlink("probe.sock");
}

/* Socket options. */

static int show_option(int descriptor, int level, int name) {
    int value = 0;
    socklen_t length = sizeof value;
    getsockopt(descriptor, level, name, &value, &length) ? show(-1) : printf(" %d/%d", value, length);
    return value;
}

/* Reads an integer option and sets the same value again, and then sets another value. */
static void integer_option(const char *name, int family, int type, int level, int number) {
    int descriptor = socket(family, type, 0);
    if (probe("%s.initial", name)) show(setsockopt(descriptor, level, number, &(int){show_option(descriptor, level, number)}, sizeof(int)));
    if (probe("%s.changed", name)) show(setsockopt(descriptor, level, number, &(int){1}, sizeof(int))), show_option(descriptor, level, number);
    close(descriptor);
}

static void integer_options(void) {
#define S(name) integer_option("SO_" #name, AF_INET, SOCK_DGRAM, SOL_SOCKET, SO_##name)
#define X(name) integer_option("SO_" #name, AF_UNIX, SOCK_DGRAM, SOL_SOCKET, SO_##name)
#define I(name) integer_option("IP_" #name, AF_INET, SOCK_DGRAM, SOL_IP, IP_##name)
#define T(name) integer_option("TCP_" #name, AF_INET, SOCK_STREAM, SOL_TCP, TCP_##name)
#define U(name) integer_option("UDP_" #name, AF_INET, SOCK_DGRAM, SOL_UDP, UDP_##name)
#define V(name) integer_option("IPV6_" #name, AF_INET6, SOCK_DGRAM, SOL_IPV6, IPV6_##name)
    S(REUSEADDR), S(TYPE), S(ERROR), S(DONTROUTE), S(BROADCAST), S(KEEPALIVE), S(OOBINLINE), S(NO_CHECK), S(PRIORITY), S(BSDCOMPAT);
    S(REUSEPORT), S(RCVLOWAT), S(SNDLOWAT), S(TIMESTAMP), S(ACCEPTCONN), S(TIMESTAMPNS), S(MARK), S(TIMESTAMPING), S(PROTOCOL), S(DOMAIN);
    S(RXQ_OVFL), S(WIFI_STATUS), S(NOFCS), S(LOCK_FILTER), S(SELECT_ERR_QUEUE), S(BUSY_POLL), S(ZEROCOPY), S(BINDTOIFINDEX);
    X(PASSCRED), X(PASSSEC), X(PEEK_OFF);
    I(TOS), I(TTL), I(HDRINCL), I(RECVOPTS), I(RETOPTS), I(PKTINFO), I(MTU_DISCOVER), I(RECVERR), I(RECVTTL), I(RECVTOS), I(FREEBIND);
    I(PASSSEC), I(TRANSPARENT), I(RECVORIGDSTADDR), I(MINTTL), I(NODEFRAG), I(CHECKSUM), I(BIND_ADDRESS_NO_PORT), I(RECVFRAGSIZE);
    I(MULTICAST_IF), I(MULTICAST_TTL), I(MULTICAST_LOOP), I(MULTICAST_ALL);
    T(NODELAY), T(CORK), T(KEEPIDLE), T(KEEPINTVL), T(KEEPCNT), T(SYNCNT), T(LINGER2), T(DEFER_ACCEPT), T(QUICKACK);
    T(THIN_LINEAR_TIMEOUTS), T(THIN_DUPACK), T(USER_TIMEOUT), T(FASTOPEN), T(NOTSENT_LOWAT), T(SAVE_SYN), T(INQ);
    U(CORK), U(NO_CHECK6_TX), U(NO_CHECK6_RX), U(SEGMENT), U(GRO);
    V(2292PKTINFO), V(2292HOPLIMIT), V(UNICAST_HOPS), V(MULTICAST_IF), V(MULTICAST_HOPS), V(MULTICAST_LOOP), V(MTU_DISCOVER), V(RECVERR);
    V(V6ONLY), V(MULTICAST_ALL), V(RECVPKTINFO), V(RECVHOPLIMIT), V(RECVHOPOPTS), V(RECVRTHDR), V(RECVDSTOPTS), V(RECVPATHMTU), V(DONTFRAG);
    V(RECVTCLASS), V(TCLASS), V(MINHOPCOUNT), V(RECVORIGDSTADDR), V(TRANSPARENT), V(FREEBIND);
}

static void show_device(int descriptor) {
    char name[IFNAMSIZ] = "";
    socklen_t length = sizeof name;
    show(getsockopt(descriptor, SOL_SOCKET, SO_BINDTODEVICE, name, &length)), printf(" '%s'/%d", name, length);
}

static void show_timestamp(int option) {
    int receiver = bound(SOCK_DGRAM, "127.0.0.1", 4100 + option);
    char control[64], byte;
    struct msghdr message = {.msg_iov = &(struct iovec){&byte, 1}, .msg_iovlen = 1, .msg_control = control, .msg_controllen = sizeof control};
    show(setsockopt(receiver, SOL_SOCKET, option, &(int){1}, sizeof(int)));
    send(connected(SOCK_DGRAM, "127.0.0.1", 0, 4100 + option), "x", 1, 0);
    show(recvmsg(receiver, &message, 0));
    struct cmsghdr *header = CMSG_FIRSTHDR(&message);
    printf(" %d %zu %d", header->cmsg_type, header->cmsg_len, labs(time(NULL) - *(long *) CMSG_DATA(header)) < 9);
}

/* Sends a multicast over the loopback interface, and shows whether it arrives. */
static void show_multicast(int receiver) {
    int sender = bound(SOCK_DGRAM, "127.0.0.1", 0);
    struct sockaddr_storage group = address(AF_INET, "239.1.1.1", 4200);
    show(setsockopt(sender, SOL_IP, IP_MULTICAST_IF, &(struct in_addr){htonl(INADDR_LOOPBACK)}, sizeof(struct in_addr)));
    show_option(sender, SOL_IP, IP_MULTICAST_IF);
    sendto(sender, "x", 1, 0, (void *) &group, sizeof group);
    poll(&(struct pollfd){receiver, POLLIN, 0}, 1, 100);
    show(recv(receiver, &group, 1, MSG_DONTWAIT));
}

static void socket_options(void) {
    integer_options();
    if (probe("SO_BINDTODEVICE")) {
        int server = listening(bound(SOCK_STREAM, "0.0.0.0", 4100));
        show_device(server);
        show(setsockopt(server, SOL_SOCKET, SO_BINDTODEVICE, "", 0));
        show(setsockopt(server, SOL_SOCKET, SO_BINDTODEVICE, "missing", 7));
        show(setsockopt(server, SOL_SOCKET, SO_BINDTODEVICE, "lo", 2));
        connected(SOCK_STREAM, "127.0.0.1", 0, 4100);
        show_device(accept(server, NULL, NULL));
        show(setsockopt(server, SOL_SOCKET, SO_BINDTODEVICE, "", 0));
    }
    if (probe("SO_TIMESTAMP")) show_timestamp(SO_TIMESTAMP);
    if (probe("SO_TIMESTAMPNS")) show_timestamp(SO_TIMESTAMPNS);
    if (probe("multicast_sources")) {
        int receiver = bound(SOCK_DGRAM, "0.0.0.0", 4200);
        struct ip_mreq_source request = {{inet_addr("239.1.1.1")}, {htonl(INADDR_LOOPBACK)}, {htonl(INADDR_LOOPBACK)}};
        const int changes[] = {IP_ADD_SOURCE_MEMBERSHIP, IP_DROP_SOURCE_MEMBERSHIP, IP_ADD_MEMBERSHIP, IP_BLOCK_SOURCE, IP_UNBLOCK_SOURCE};
        for (int i = 0; i < LENGTH(changes); i++) {
            show(setsockopt(receiver, SOL_IP, changes[i], &request, changes[i] == IP_ADD_MEMBERSHIP ? sizeof(struct ip_mreq) : sizeof request));
            show_multicast(receiver);
        }
    }
    if (probe("IPV6_JOIN_GROUP")) {
        int receiver = bound(SOCK_DGRAM, "::", 4201);
        struct ipv6_mreq request = {.ipv6mr_interface = if_nametoindex("lo")};
        inet_pton(AF_INET6, "ff12::1", &request.ipv6mr_multiaddr);
        for (int i = 0; i < 4; i++) show(setsockopt(receiver, SOL_IPV6, i < 2 ? IPV6_JOIN_GROUP : IPV6_LEAVE_GROUP, &request, sizeof request));
    }
    if (probe("unknown_numbers")) show_option(socket(AF_INET, SOCK_STREAM, 0), SOL_TCP, 15), show_option(socket(AF_INET, SOCK_DGRAM, 0), SOL_IP, 30);
}

int main(int count, char **arguments) {
    if (count < 2) return 2;
    setbuf(stdout, NULL);
    selected = arguments + 2;
    if (!strcmp(arguments[1], "traps")) traps();
    if (!strcmp(arguments[1], "socket_tables")) socket_tables();
    if (!strcmp(arguments[1], "socket_options")) socket_options();
    puts("\nend");
    return 0;
}
