package dev.ariadne.checker.transaction.history;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnParser;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.UnusedMembers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A fast reader for Jepsen's and Elle's histories in EDN, which parses directly into numbers. It handles only
 * the common form. {@link TransactionReader} falls back to the general reader for anything else, including errors.
 */
final class FastReader {
    /** Signals input that this reader does not handle. */
    static final class UnusualException extends Exception {
        private static final long serialVersionUID = 1;

        UnusualException() {
            super(null, null, false, false);
        }
    }

    private static final int NOT_OPEN = -1;
    private static final Keyword NEMESIS = new Keyword("nemesis");

    private TextBuffer in;
    private final TransactionRecorder recorder;

    /** Caches non-numeric names and values by their text. */
    private final Map<String, @Nullable Object> values = new HashMap<>();

    /** The open transaction of each process, or -1. {@link #asked} has the steps of its invocation. */
    private int[] open = new int[0];

    private byte[][] asked = new byte[0][];

    /** The members of operations that this reader does not use, and those of the current event. */
    private final Set<String> unused = new LinkedHashSet<>();

    private final List<String> unusedInEvent = new ArrayList<>();

    private long lastIndex = -1;
    private long latest;

    private FastReader(TextBuffer in, TransactionRecorder recorder) {
        this.in = in;
        this.recorder = recorder;
    }

    static TransactionHistory read(InputStream text, ObjectKind kind) throws IOException, UnusualException {
        return new FastReader(new TextBuffer(text), new TransactionRecorder(kind)).events();
    }

    private TransactionHistory events() throws IOException, UnusualException {
        int bracket = next();
        if (bracket == '[' || bracket == '(') {
            in.skip();
        }
        while (next() == '{') {
            in.skip();
            event();
        }
        if (bracket == '[' || bracket == '(') {
            expect(bracket == '[' ? ']' : ')');
        }
        if (next() != TextBuffer.END) {
            throw new UnusualException();
        }
        for (int process = 0; process < open.length; process++) {
            if (open[process] != NOT_OPEN) {
                steps(asked[process], Outcome.UNKNOWN);
                recorder.abandon(open[process]);
            }
        }
        recorder.remarks = UnusedMembers.remarks(unused);
        return recorder.history();
    }

    /** Parses an event after its opening brace. */
    private void event() throws IOException, UnusualException {
        int process = NOT_OPEN;
        boolean skipped = false;
        long type = 0;
        byte @Nullable [] value = null;
        boolean done = false;
        unusedInEvent.clear();
        while (next() != '}') {
            in.mark();
            long name = name();
            boolean isStandard =
                    name == PROCESS || name == TYPE || name == F || name == VALUE || name == INDEX || name == TIME;
            String other = isStandard ? null : new String(in.taken(), StandardCharsets.UTF_8);
            in.clearMark();
            int first = next();
            if (name == PROCESS) {
                Object named = first >= '0' && first <= '9' ? (Long) (long) number() : value();
                skipped = NEMESIS.equals(named);
                if (named instanceof Long number) {
                    process = process(number);
                } else if (!skipped) {
                    throw new UnusualException();
                }
            } else if (name == TYPE) {
                type = name();
            } else if (name == INDEX) {
                index();
            } else if (name == TIME && first >= '0' && first <= '9') {
                time();
            } else if (other != null) {
                other(other.substring(1));
            } else if (name != VALUE) {
                skipValue();
            } else if (process != NOT_OPEN && type != 0 && type != INVOKE) {
                complete(process, outcome(type), null);
                done = true;
            } else {
                value = text();
            }
        }
        in.skip();
        for (String name : unusedInEvent) {
            if (!skipped && !((type == FAIL || type == INFO) && UnusedMembers.explainsFailure(name))) {
                unused.add(name);
            }
        }
        if (skipped) {
            recorder.skipEvent();
        } else if (!done) {
            if (process == NOT_OPEN || value == null) {
                throw new UnusualException();
            }
            if (type == INVOKE) {
                invoke(process, value);
            } else {
                complete(process, outcome(type), value);
            }
        }
    }

    /** Skips the value of a member that is not one of the usual ones. */
    private void other(String name) throws IOException, UnusualException {
        if (name.equals("key")) {
            throw new UnusualException();
        }
        String value = new String(text(), StandardCharsets.UTF_8);
        if (!value.equals("nil")) {
            unusedInEvent.add(name);
        }
    }

    private void index() throws IOException, UnusualException {
        int index = number();
        if (index <= lastIndex) {
            throw new UnusualException();
        }
        lastIndex = index;
    }

    private void time() throws IOException, UnusualException {
        long time = in.number();
        if (time < latest || !ends(in.peek())) {
            throw new UnusualException();
        }
        latest = time;
    }

    private int process(long name) {
        int process = recorder.processNames.number(name);
        if (process >= open.length) {
            int before = open.length;
            open = Arrays.copyOf(open, Math.max(16, 2 * process));
            Arrays.fill(open, before, open.length, NOT_OPEN);
            asked = Arrays.copyOf(asked, open.length);
        }
        return process;
    }

    private void invoke(int process, byte[] steps) throws UnusualException {
        if (open[process] != NOT_OPEN) {
            throw new UnusualException();
        }
        open[process] = recorder.begin(process);
        asked[process] = steps;
    }

    private static Outcome outcome(long type) throws UnusualException {
        if (type == OK) {
            return Outcome.OK;
        }
        if (type == FAIL) {
            return Outcome.FAIL;
        }
        if (type == INFO) {
            return Outcome.UNKNOWN;
        }
        throw new UnusualException();
    }

    /** Completes a transaction. If {@code steps} is null, the steps are parsed from the input. */
    private void complete(int process, Outcome outcome, byte @Nullable [] steps) throws IOException, UnusualException {
        if (open[process] == NOT_OPEN) {
            throw new UnusualException();
        }
        int first = recorder.steps();
        if (steps != null) {
            steps(steps, outcome);
        } else if (in.peek() == 'n' && outcome != Outcome.OK) { // a nil value, so use the invocation's steps
            skipValue();
            steps(asked[process], outcome);
        } else {
            steps(outcome);
        }
        compare(first, asked[process]);
        recorder.complete(open[process], outcome);
        open[process] = NOT_OPEN;
    }

    /** Requires that the steps from {@code first} on repeat those of a request, except for the results of reads. */
    private void compare(int first, byte[] request) throws IOException, UnusualException {
        int end = recorder.steps();
        int elements = recorder.elements.size();
        steps(request, Outcome.UNKNOWN);
        boolean matches = recorder.steps() - end == end - first;
        for (int step = first; matches && step < end; step++) {
            int key = recorder.keys.get(step);
            int requested = step + end - first;
            matches = key == recorder.keys.get(requested)
                    && (key < 0 || recorder.values.get(step) == recorder.values.get(requested));
        }
        if (!matches) {
            throw new UnusualException();
        }
        recorder.keys.truncate(end);
        recorder.values.truncate(end);
        recorder.elements.truncate(elements);
    }

    private void steps(byte[] text, Outcome outcome) throws IOException, UnusualException {
        TextBuffer file = in;
        in = new TextBuffer(text);
        steps(outcome);
        in = file;
    }

    private void steps(Outcome outcome) throws IOException, UnusualException {
        expect('[');
        while (next() == '[') {
            in.skip();
            next();
            long verb = name();
            int key = key();
            if (verb == R || verb == READ) {
                read(key, outcome);
            } else {
                boolean lists = recorder.kind == ObjectKind.LIST_APPEND;
                if (lists ? verb != APPEND : verb != W && verb != WRITE) {
                    throw new UnusualException();
                }
                recorder.step(key, valueNumber());
            }
            expect(']');
        }
        expect(']');
    }

    private int key() throws IOException, UnusualException {
        int first = next();
        return first >= '0' && first <= '9'
                ? recorder.keyNames.number((long) number())
                : recorder.keyNames.number(value());
    }

    private int valueNumber() throws IOException, UnusualException {
        int first = next();
        return first >= '0' && first <= '9'
                ? recorder.valueNames.number((long) number())
                : recorder.valueNames.number(value());
    }

    private void read(int key, Outcome outcome) throws IOException, UnusualException {
        int first = next();
        boolean lists = recorder.kind == ObjectKind.LIST_APPEND;
        if (first == 'n') {
            if (value() != null) {
                throw new UnusualException();
            }
            boolean known = outcome == Outcome.OK;
            recorder.step(
                    ~key, !known ? TransactionHistory.UNKNOWN : lists ? recorder.list(0) : TransactionHistory.NIL);
        } else if (lists) {
            expect('[');
            int list = recorder.list(0);
            int length = 0;
            while (next() != ']') {
                recorder.elements.add(valueNumber());
                length++;
            }
            in.skip();
            recorder.elements.set(list, length);
            recorder.step(~key, list);
        } else {
            recorder.step(~key, valueNumber());
        }
    }

    /** Returns the next byte that is not whitespace. Commas count as whitespace. */
    private int next() throws IOException {
        while (true) {
            int c = in.peek();
            if (c < 0 || (c > ' ' && c != ',')) {
                return c;
            }
            in.skip();
        }
    }

    private void expect(int bracket) throws IOException, UnusualException {
        if (next() != bracket) {
            throw new UnusualException();
        }
        in.skip();
    }

    private int number() throws IOException, UnusualException {
        int number = in.digits();
        if (number < 0 || !ends(in.peek())) {
            throw new UnusualException();
        }
        return number;
    }

    /** Returns whether a byte terminates an atom. */
    private boolean ends(int c) {
        return c <= ' ' || ",[](){}".indexOf(c) >= 0;
    }

    /** Parses a keyword and packs its letters into a long. Returns 0 if it is too long. */
    private long name() throws IOException, UnusualException {
        if (in.peek() != ':') {
            throw new UnusualException();
        }
        in.skip();
        long letters = 0;
        int count = 0;
        for (int c = in.peek(); !ends(c); c = in.peek()) {
            if (c == '\\') {
                throw new UnusualException();
            }
            letters = letters << Byte.SIZE | c;
            count++;
            in.skip();
        }
        return count <= Long.BYTES ? letters : 0;
    }

    private static long letters(String name) {
        long letters = 0;
        for (int i = 0; i < name.length(); i++) {
            letters = letters << Byte.SIZE | name.charAt(i);
        }
        return letters;
    }

    private static final long PROCESS = letters("process");
    private static final long TYPE = letters("type");
    private static final long F = letters("f");
    private static final long VALUE = letters("value");
    private static final long INDEX = letters("index");
    private static final long TIME = letters("time");
    private static final long INVOKE = letters("invoke");
    private static final long OK = letters("ok");
    private static final long FAIL = letters("fail");
    private static final long INFO = letters("info");
    private static final long R = letters("r");
    private static final long READ = letters("read");
    private static final long W = letters("w");
    private static final long WRITE = letters("write");
    private static final long APPEND = letters("append");

    /** Parses any value. */
    private @Nullable Object value() throws IOException, UnusualException {
        String text = new String(text(), StandardCharsets.UTF_8);
        if (!values.containsKey(text)) {
            // Only the general reader can distinguish a replacement character from malformed bytes.
            if (text.indexOf('\ufffd') >= 0) {
                throw new UnusualException();
            }
            try {
                values.put(text, EdnParser.parseOne("value", text));
            } catch (EdnException e) {
                throw new UnusualException();
            }
        }
        return values.get(text);
    }

    private byte[] text() throws IOException, UnusualException {
        in.mark();
        skipValue();
        return in.taken();
    }

    private void skipValue() throws IOException, UnusualException {
        int depth = 0;
        do {
            int c = depth == 0 ? in.peek() : next();
            if (c == '"') {
                skipString();
            } else if (c == '[' || c == '{' || c == '(') {
                depth++;
                in.skip();
            } else if (c == ']' || c == '}' || c == ')') {
                depth--;
                in.skip();
            } else if (c < 0 || c == '#' || c == ';' || c == '\\' || c == '^') {
                throw new UnusualException();
            } else {
                do {
                    in.skip();
                } while (!ends(in.peek()));
            }
        } while (depth > 0);
        if (depth < 0) {
            throw new UnusualException();
        }
    }

    private void skipString() throws IOException, UnusualException {
        in.skip();
        for (int c = in.peek(); c != '"'; c = in.peek()) {
            if (c < 0 && c == TextBuffer.END) {
                throw new UnusualException();
            }
            in.skip();
            if (c == '\\') {
                in.skip();
            }
        }
        in.skip();
    }
}
