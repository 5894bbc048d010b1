package dev.ariadne.sim.world;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * One action or event of the program on a machine, such as a file write or a timeout. A {@link Chronicle} keeps
 * activities in addition to the simulator's {@link Event}s. They are not part of the run's hash.
 *
 * @param number the position among the run's activities, from 1
 * @param time nanoseconds of simulated time; for a file operation, the time at which it completes
 * @param machine the machine's number
 * @param target a file's path, the remote {@code host:port}, or another subject, as documented for each {@link Kind}
 * @param peer the number of the other machine of a network activity; otherwise 0
 * @param id identifies a file on its machine across renames, or a connection on both of its ends; otherwise 0
 * @param position the offset of the data in the file or in the stream
 * @param bytes the length of the data
 * @param text a short printable excerpt of the data, or other text, as documented for each {@link Kind}
 */
@Internal
public record Activity(
        int number,
        long time,
        int machine,
        Origin origin,
        Kind kind,
        String target,
        int peer,
        long id,
        long position,
        long bytes,
        String text) {
    /** A healthy disk or network responds much sooner than this. */
    public static final long LONG_WAIT_NANOS = 50_000_000;

    /** The text of a {@link Kind#DISCONNECT} that is not an error. */
    public static final String END_OF_STREAM = "end of stream";

    /** The text of a {@link Kind#LOST_NAME} whose file no longer exists. */
    public static final String MISSING = "missing";

    /** The text of a {@link Kind#LOST_NAME} whose path refers to an older file again. */
    public static final String REVERTED = "reverted";

    /** The text of a {@link Kind#LOST_NAME} whose file had been deleted. */
    public static final String REAPPEARED = "reappeared";

    /** The groups of activities. */
    public enum Category {
        FILE,
        NETWORK,
        LOG,
        THREAD,
        PROCESS,
    }

    /** The kinds of activities. */
    public enum Kind {
        /** Creates a file or a directory. */
        CREATE(Category.FILE, "create"),
        /** Opens a file for reading or lists a directory. Failed attempts are recorded too. */
        READ(Category.FILE, "read"),
        /** Reads a file's attributes, or checks that it exists. Recorded once for each path and process. */
        STAT(Category.FILE, "stat"),
        WRITE(Category.FILE, "write"),
        /** Sets a file's length to {@code position}. */
        TRUNCATE(Category.FILE, "truncate"),
        /** Maps a file for writing. Writes to the mapped memory are not recorded. */
        MAP(Category.FILE, "map"),
        /** Syncs a file, or a directory if the text is "directory". */
        SYNC(Category.FILE, "sync"),
        /** Renames a file or a directory. The text is the new path. */
        RENAME(Category.FILE, "rename"),
        DELETE(Category.FILE, "delete"),
        /** A power loss discarded data of a file. The excerpt shows the first lost bytes. */
        LOST_DATA(Category.FILE, "lost unsynced data of"),
        /** A power loss discarded data of a file, and left that file empty. */
        LEFT_EMPTY(Category.FILE, "left empty"),
        /** A power loss undid a change of a directory entry. The text is {@link Activity#MISSING}, {@link Activity#REVERTED} or {@link Activity#REAPPEARED}. */
        LOST_NAME(Category.FILE, "lost an unsynced directory update, so"),
        /** The process ended while one of its own buffers still held unwritten data for a file. The origin is where the buffer was created. */
        LOST_BUFFER(Category.FILE, "lost buffered data of"),
        CONNECT(Category.NETWORK, "connect to"),
        ACCEPT(Category.NETWORK, "accept from"),
        /** Sends a datagram, or data on a connection that this machine opened. One request can take several writes. */
        REQUEST(Category.NETWORK, "request to"),
        /** Sends data on a connection that this machine accepted. */
        RESPONSE(Category.NETWORK, "response to"),
        RECEIVE(Category.NETWORK, "receive from"),
        /** A socket call throws, or reads the end of the stream. The text is the reason, such as "Connection reset". */
        DISCONNECT(Category.NETWORK, "connection ended with"),
        CLOSE(Category.NETWORK, "close connection to"),
        /** A wait for a socket or a future times out. The text is the operation, such as "read". */
        TIMEOUT(Category.NETWORK, "timeout waiting for"),
        /** Prints a line. The target is {@code out} or {@code err}, and the text is the whole line. */
        LOG(Category.LOG, "log"),
        /**
         * The next activity is performed by a thread that last read the clock before a pause. The origin is the code that read
         * the clock, and the position is the time of that reading.
         */
        STALE_CLOCK(Category.THREAD, "clock last read before the pause"),
        /**
         * A deadlocked thread waits for a lock. The target is the lock, and the text is the name of the thread that holds it.
         * Both are empty if the thread waits for something other than a lock.
         */
        LOCK_WAIT(Category.THREAD, "wait forever for"),
        /** Follows a {@link #LOCK_WAIT}. The origin is where the lock was taken. The text is "ended" if the thread that holds the lock has ended. */
        LOCK_HELD(Category.THREAD, "hold"),
        /**
         * A step that a thread takes shortly before or after a {@link #HOLD}. The target is a field or lock, the ID is the thread's
         * number, and the text is the action. If the step conflicts with the delayed step of a held thread, the position is that thread's number.
         */
        STEP(Category.THREAD, ""),
        /** A thread is held before a step. The position is the duration, which is 0 for a preemption. */
        HOLD(Category.THREAD, "is held before it"),
        /** A wait returns without a notification. */
        SPURIOUS_WAKE_UP(Category.THREAD, "wakes up spuriously when it"),
        /** An access takes effect before an earlier write, which a {@code MissedWrite} names. */
        STALE_READ(Category.THREAD, "misses an earlier write when it"),
        /** A weak compare-and-set fails, although its variable has the expected value. */
        FAILED_SWAP(Category.THREAD, "gets a spurious failure when it"),
        /** A file operation has taken at least {@link #LONG_WAIT_NANOS}. The position is its duration. */
        DISK_WAIT(Category.THREAD, "end a long wait for the disk"),
        /** An exception interrupts the user's code. The text describes the exception. */
        EXCEPTION(Category.THREAD, "exception"),
        /**
         * The user's code reads a clock that a fault has changed since the previous reading at that line. The target names the clock, the position
         * is the change in nanoseconds, and the text is the value.
         */
        CHANGED_CLOCK(Category.THREAD, "read the changed"),
        /** A thread ends with an exception, which the text describes. The origin is where it was thrown. */
        UNCAUGHT(Category.PROCESS, "uncaught exception"),
        /** The process begins to exit. The target is the exit status. The text is empty unless the process was asked to stop. */
        EXIT(Category.PROCESS, "exit with status");

        private final Category category;
        private final String phrase;

        Kind(Category category, String phrase) {
            this.category = category;
            this.phrase = phrase;
        }

        public Category category() {
            return category;
        }

        /** Returns whether activities of this kind show how threads were interleaved. */
        public boolean isOfSchedule() {
            return this == STEP
                    || this == HOLD
                    || this == SPURIOUS_WAKE_UP
                    || this == STALE_READ
                    || this == FAILED_SWAP;
        }

        /** Returns whether activities of this kind describe what a crash has discarded. */
        public boolean isLoss() {
            return this == LOST_DATA || this == LEFT_EMPTY || this == LOST_NAME || this == LOST_BUFFER;
        }

        /** Returns whether activities of this kind change something outside the process: they send data or change a file. */
        public boolean isEffect() {
            return this == REQUEST || this == RESPONSE || this == WRITE || this == RENAME || this == DELETE;
        }
    }

    /** Returns the {@link #id} of a TCP connection between two machines. */
    public static long connectionId(int client, int clientPort, int server, int serverPort) {
        return ((long) client << 16 | clientPort) << 32 | ((long) server << 16 | serverPort);
    }

    public boolean isEndOfStream() {
        return kind == Kind.DISCONNECT && text.equals(END_OF_STREAM);
    }

    public boolean isNormalExit() {
        return kind == Kind.EXIT && target.equals("0");
    }

    /** Returns a copy with another target and text, for a shorter description. */
    public Activity showing(String shownTarget, String shownText) {
        return new Activity(number, time, machine, origin, kind, shownTarget, peer, id, position, bytes, shownText);
    }

    /** Describes only the kind and the target, such as {@code write notes.txt}. */
    public String action() {
        return target.isEmpty() ? kind.phrase : kind.phrase + " " + target;
    }

    /** Describes the activity without its time, machine and origin, such as {@code write notes.txt, 7 bytes: "note 1\n"}. */
    public String description() {
        if (kind == Kind.LOG) {
            return text;
        } else if (kind.isOfSchedule()) {
            return (kind.phrase + " " + text).strip();
        }
        String start = action();
        if (kind == Kind.RENAME) {
            return start + " to " + text;
        } else if (kind == Kind.LOST_NAME) {
            return start
                    + switch (text) {
                        case MISSING -> " is missing";
                        case REVERTED -> " has older contents";
                        default -> " exists again";
                    };
        } else if (bytes > 0) {
            return start + ", " + bytes + (bytes == 1 ? " byte" : " bytes")
                    + (text.isEmpty() ? "" : ": \"" + text + "\"");
        }
        return text.isEmpty() ? start : start + ": " + text;
    }
}
