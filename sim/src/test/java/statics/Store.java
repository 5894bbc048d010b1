package statics;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Code under test, with static state of many forms. It is not one of the test's own classes, because it uses files. */
@SuppressWarnings({"ImmutableEnumChecker", "StaticAssignmentInConstructor"}) // the samples need such state
final class Store {
    static final List<String> FORMATS = List.of("text");
    static final Object NOTHING = new Object();
    static final boolean HAD_FILE = Files.exists(Path.of("/statics-marker"));
    static final Store INSTANCE = new Store();
    static int calls;

    int uses;
    Object value = NOTHING;

    static int version() {
        return 1;
    }

    static final class Holder {
        static final List<String> ENTRIES = new ArrayList<>();

        private Holder() {}
    }

    interface Tables {
        List<String> ROWS = new ArrayList<>();
        Status UNKNOWN = new Status(0, List.of());
    }

    enum Singleton {
        INSTANCE;

        final List<String> entries = new ArrayList<>();
        int count;
    }

    enum Shard {
        LEFT,
        RIGHT {};

        int count;
    }

    enum Code {
        OK;

        Code() {
            Codes.BY_NAME.put(name(), this);
        }
    }

    static final class Codes {
        static final Map<String, Code> BY_NAME = new HashMap<>();

        private Codes() {}
    }

    static final class Status {
        static final Status OK = new Status(200, List.of("a", "b", "c"));
        static final Status GONE = of(410);
        static int created;

        final int code;
        final List<String> tags;

        Status(int code, List<String> tags) {
            this.code = code;
            this.tags = tags;
        }

        static Status of(int code) {
            return new Status(code, List.of());
        }
    }

    static final class Color {
        static final Map<String, Color> BY_NAME = new HashMap<>();
        static final Color RED = new Color("red");
        static final Color BLUE = new Color("blue");

        Color(String name) {
            BY_NAME.put(name, this);
        }
    }

    static final class Link {
        static final Link END = new Link();
        Object next = "";

        static boolean isEnd(Link link) {
            return link == END;
        }
    }

    static final class Slow {
        static final String FIRST = pause("first");
        static final String SECOND = pause("second") + FIRST;

        private Slow() {}

        private static String pause(String result) {
            java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
            return result;
        }
    }

    enum Table {
        USERS,
        ORDERS;

        final List<String> rows = new ArrayList<>();
        final Status status = new Status(1, List.of());
    }

    enum Flusher {
        INSTANCE;

        final Runnable task = this::flush;
        int flushes;

        void flush() {
            flushes++;
        }
    }

    static final class Db {
        static final Map<String, Db> OPEN = new HashMap<>();
        static final Db USERS = open("users");
        static final Db ORDERS = open("orders");

        final List<String> rows = new ArrayList<>();

        static Db open(String name) {
            return OPEN.computeIfAbsent(name, any -> new Db());
        }
    }

    static final class Cache {
        static final Cache DEFAULT = new Cache();

        final List<String> rows = new ArrayList<>();

        boolean isDefault() {
            return this == DEFAULT;
        }
    }

    static final class Counter {
        static final Counter TOTAL = new Counter();

        private int count;

        static final class Updater {
            private Updater() {}

            static int increment() {
                return ++TOTAL.count;
            }
        }
    }

    static final class Config {
        static final Map<String, String> HANDLERS = new HashMap<>();
        static final List<String> UNCHANGED = new ArrayList<>();

        private Config() {}
    }

    static final class Key {
        static final Key ID = new Key(new byte[] {1});
        static final Key BUFFER = new Key(new byte[1]);

        final byte[] bytes;

        Key(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    record Reply(Status status, Code code) {}
}
