// A Redis module that reports the creation and removal of keys and the changes of their time to live, including those that scripts make.
// It writes each event to descriptor 3 as a request with the words: event, database, key, and expiry time in milliseconds since the epoch.
#define _GNU_SOURCE
#include <stdio.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

enum { EVENTS_DESCRIPTOR = 3, API_VERSION = 1 };
enum { GENERIC = 1 << 2, STRING = 1 << 3, EXPIRED = 1 << 8, EVICTED = 1 << 9, LOADED = 1 << 12 };
enum { READ = 1, NO_TOUCH = 1 << 16, NO_NOTIFICATION = 1 << 17, NO_STATISTICS = 1 << 18 };

// The distributions do not package the header of the module API, whose functions are looked up by name.
static void (*SetModuleAttribs)(void *context, const char *name, int version, int api_version);
static int (*SubscribeToKeyspaceEvents)(void *context, int types, int (*)(void *, int, const char *, void *));
static unsigned long long (*CreateTimer)(void *context, long long millis, void (*)(void *, void *), void *data);
static int (*GetSelectedDb)(void *context);
static const char *(*StringPtrLen)(void *string, size_t *length);
static void *(*CreateString)(void *context, const char *text, size_t length);
static void (*FreeString)(void *context, void *string);
static void *(*OpenKey)(void *context, void *name, int mode);
static long long (*GetAbsExpire)(void *key);
static void (*CloseKey)(void *key);

static void report(const char *event, int database, const char *key, size_t key_length, long long expiry) {
    char head[128], tail[64];
    struct iovec parts[] = {
        {head, sprintf(head, "*4\r\n$%zu\r\n%s\r\n$10\r\n%010d\r\n$%zu\r\n", strlen(event), event, database, key_length)},
        {(char *) key, key_length},
        {tail, sprintf(tail, "\r\n$%d\r\n%lld\r\n", snprintf(NULL, 0, "%lld", expiry), expiry)}};
    if (writev(EVENTS_DESCRIPTOR, parts, 3) < 0) {
        perror("Ariadne cannot follow the keys");
    }
}

static long long expiry_of(void *context, const char *text, size_t length) {
    void *name = CreateString(context, text, length); // the event's own string may be on the stack
    void *key = OpenKey(context, name, READ | NO_TOUCH | NO_NOTIFICATION | NO_STATISTICS);
    long long expiry = key ? GetAbsExpire(key) : -1;
    CloseKey(key);
    FreeString(context, name);
    return expiry;
}

static int on_event(void *context, int type, const char *event, void *name) {
    size_t length;
    const char *key = StringPtrLen(name, &length);
    if (!strcmp(event, "expire") || type == LOADED) {
        long long expiry = expiry_of(context, key, length);
        if (expiry >= 0) {
            report("expire", GetSelectedDb(context), key, length, expiry);
        }
    } else if (type != STRING || !strcmp(event, "set")) {
        report(event, GetSelectedDb(context), key, length, 0);
    }
    return 0;
}

// Timers first run when the server has loaded its data. The line appears whatever the log's level and destination are.
static void on_start(void *context, void *data) {
    report("started", 0, "", 0, 0);
    fputs("Ariadne: the server has loaded its data\n", stderr);
}

#define LOOK_UP(name) (look_up("RedisModule_" #name, (void **) &name) == 0)

int RedisModule_OnLoad(void *context, void **arguments, int count) {
    int (*look_up)(const char *, void **) = *(void **) context;
    if (!(LOOK_UP(SetModuleAttribs) && LOOK_UP(SubscribeToKeyspaceEvents) && LOOK_UP(CreateTimer) && LOOK_UP(GetSelectedDb)
          && LOOK_UP(StringPtrLen) && LOOK_UP(CreateString) && LOOK_UP(FreeString) && LOOK_UP(OpenKey) && LOOK_UP(GetAbsExpire)
          && LOOK_UP(CloseKey))) {
        fputs("Ariadne needs Redis 7 or later, or Valkey\n", stderr);
        return 1;
    }
    SetModuleAttribs(context, "ariadne", 1, API_VERSION);
    CreateTimer(context, 0, on_start, NULL);
    return SubscribeToKeyspaceEvents(context, GENERIC | STRING | EXPIRED | EVICTED | LOADED, on_event);
}
