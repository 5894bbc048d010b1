/* Ties a temporary folder or a tree of processes to the life of a JVM. The JVM holds the other end of the keeper's standard input, so the
 * keeper reads the end of that input however the JVM ends, even by SIGKILL.
 *
 *   keeper folder PARENT     creates a private folder and prints its path; deletes the folder at the end of the input
 *   keeper run LOG [NAME=VALUE]... PROGRAM [ARGUMENT]...
 *                            runs a program with only the given environment, and exits with its status; each byte of input is a signal for
 *                            the program; at the end of the input or of the program, kills all of the program's descendants
 *
 * A keeper that starts as root continues as the user "nobody", because servers should not run as root, and PostgreSQL does not. */
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <grp.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NOBODY = 65534, FAILED = 125, CANNOT_RUN = 127 };

static void fail(const char *action, const char *object) {
    fprintf(stderr, "cannot %s %s: %s\n", action, object, strerror(errno));
    exit(FAILED);
}

static void write_file(const char *path, const char *text) {
    int file = open(path, O_WRONLY);
    if (file < 0 || write(file, text, strlen(text)) < 0) fail("write", path);
    close(file);
}

static void leave_root(void) {
    if (geteuid() != 0) return;
    if (setgroups(0, NULL) == 0 && setgid(NOBODY) == 0 && setuid(NOBODY) == 0) return;
    /* In a rootless container, root may be the only user. A nested user namespace gives that user another ID, without capabilities. */
    char groups[32];
    snprintf(groups, sizeof groups, "%d %d 1", NOBODY, (int) getegid());
    if (unshare(CLONE_NEWUSER)) fail("switch from root to", "the user nobody");
    write_file("/proc/self/setgroups", "deny");
    write_file("/proc/self/gid_map", groups);
    write_file("/proc/self/uid_map", "65534 0 1");
}

/* Leaves the JVM's process group and blocks all signals, so that whatever ends the JVM does not end the keeper. */
static void detach(void) {
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, NULL);
    setsid();
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *position) {
    (void) status, (void) type, (void) position;
    remove(path);
    return 0;
}

static int keep_folder(const char *parent) {
    char *path, byte;
    if (asprintf(&path, "%s/ariadne-XXXXXX", parent) < 0 || !mkdtemp(path)) fail("create a folder in", parent);
    printf("%s\n", path);
    fflush(stdout);
    while (read(STDIN_FILENO, &byte, 1) > 0) {}
    /* Servers can still create files until their own keepers have killed them. */
    for (int attempt = 0; attempt < 100; attempt++) {
        nftw(path, remove_entry, 16, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
        if (access(path, F_OK)) return 0;
        usleep(100000);
    }
    return FAILED;
}

/* Returns the parent of the process with the given entry in /proc, or -1. */
static pid_t parent_of(const char *entry) {
    char text[512];
    snprintf(text, sizeof text, "/proc/%s/stat", entry);
    int file = open(text, O_RDONLY), parent;
    if (file < 0) return -1;
    ssize_t length = read(file, text, sizeof text - 1);
    close(file);
    text[length < 0 ? 0 : length] = 0;
    char *after_name = strrchr(text, ')');
    return after_name && sscanf(after_name, ") %*c %d", &parent) == 1 ? parent : -1;
}

static void kill_children(void) {
    DIR *processes = opendir("/proc");
    if (!processes) fail("list", "/proc");
    for (struct dirent *entry; (entry = readdir(processes));) {
        if (atoi(entry->d_name) > 0 && parent_of(entry->d_name) == getpid()) kill(atoi(entry->d_name), SIGKILL);
    }
    closedir(processes);
}

/* As a subreaper, the keeper inherits the children of each descendant that dies, even those that have a session of their own. */
static void kill_descendants(void) {
    for (pid_t ended; (ended = waitpid(-1, NULL, WNOHANG)) >= 0;) {
        if (ended == 0) {
            kill_children();
            waitpid(-1, NULL, 0);
        }
    }
}

static void execute(char **words) {
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    clearenv();
    for (; words[0][0] != '/' && strchr(words[0], '='); words++) putenv(words[0]);
    execvp(words[0], words);
    fprintf(stderr, "cannot run %s as the user %d: %s\n", words[0], (int) getuid(), strerror(errno));
    _exit(CANNOT_RUN);
}

static int keep_program(const char *log, char **words) {
    int output = open(log, O_WRONLY | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0600);
    if (output < 0) fail("create", log);
    dup2(output, STDOUT_FILENO);
    dup2(output, STDERR_FILENO);
    sigset_t child_ended;
    sigemptyset(&child_ended);
    sigaddset(&child_ended, SIGCHLD);
    struct pollfd inputs[] = {{STDIN_FILENO, POLLIN, 0}, {signalfd(-1, &child_ended, SFD_CLOEXEC), POLLIN, 0}};
    if (inputs[1].fd < 0 || prctl(PR_SET_CHILD_SUBREAPER, 1)) fail("supervise", "a process");
    pid_t program = fork();
    if (program < 0) fail("start", "a process");
    if (program == 0) execute(words);

    int status;
    while (waitpid(program, &status, WNOHANG) != program) {
        struct signalfd_siginfo ignored;
        unsigned char number;
        poll(inputs, 2, -1);
        if (inputs[1].revents && read(inputs[1].fd, &ignored, sizeof ignored) > 0) continue;
        if (inputs[0].revents && read(STDIN_FILENO, &number, 1) == 1) {
            kill(program, number);
        } else if (inputs[0].revents) {
            kill(program, SIGKILL);
            waitpid(program, &status, 0);
            break;
        }
    }
    kill_descendants();
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

int main(int count, char **arguments) {
    detach();
    leave_root();
    if (count == 3 && !strcmp(arguments[1], "folder")) return keep_folder(arguments[2]);
    if (count > 3 && !strcmp(arguments[1], "run")) return keep_program(arguments[2], arguments + 3);
    fputs("usage: keeper folder PARENT | keeper run LOG [NAME=VALUE]... PROGRAM [ARGUMENT]...\n", stderr);
    return FAILED;
}
