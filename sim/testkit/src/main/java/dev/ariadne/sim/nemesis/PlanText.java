package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Reseed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes plans in a line-based text format that people can edit:
 *
 * <pre>
 * ariadne-plan 1
 * scenario partition-storm
 * seed 7193
 * knob nodes 3
 * fault 120000000 crash node=1 kind=POWER_FAILURE down=50000000
 * op 130000000 put k1 v1
 * reseed at=140000000 salt=5
 * end
 * </pre>
 *
 * <p>Times are in nanoseconds. Faults must be in time order, and so must operations and reseeds, but lines of these three types may be
 * interleaved. The final {@code end} shows that the file was not truncated. The reader ignores empty lines, lines that begin with
 * {@code #}, and extra spaces and tabs. It accepts LF, CRLF and CR line endings.
 */
public final class PlanText {
    private static final String HEADER = "ariadne-plan 1";
    private static final String END = "end";
    private static final String SPACES = "[ \\t]+";
    private static final Pattern RESEED = Pattern.compile("at=(\\S+)" + SPACES + "salt=(\\S+)");
    private static final int MAX_CAUSE_LENGTH = 600;

    private PlanText() {}

    /** Returns the text of a fault as it appears in a plan, without its time. */
    public static String write(Fault fault) {
        return FaultText.write(fault);
    }

    /** Returns the text of a plan. */
    public static String write(Plan plan) {
        StringJoiner text = new StringJoiner("\n", "", "\n");
        text.add(HEADER);
        text.add("scenario " + plan.scenario());
        text.add("seed " + plan.seed());
        BiConsumer<String, String> knob = (name, value) -> text.add("knob " + name + " " + value);
        Maps.filterKeys(plan.knobs(), name -> !Knob.isSaved(name)).forEach(knob);
        plan.faults().forEach(timed -> text.add("fault " + timed.at() + " " + FaultText.write(timed.fault())));
        plan.operations().forEach(timed -> text.add("op " + timed.at() + " " + timed.operation()));
        plan.reseeds().forEach(reseed -> text.add("reseed at=" + reseed.at() + " salt=" + reseed.salt()));
        Maps.filterKeys(plan.knobs(), Knob::isSaved).forEach(knob);
        text.add(END);
        return text.toString();
    }

    /** Parses the text of a plan. */
    public static Plan read(String text) throws PlanFormatException {
        return new Reader(text.lines().iterator()).read();
    }

    /** Reads a plan from a file, as {@link #read(InputStream)} does. */
    public static Plan read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in);
        }
    }

    /**
     * Reads a plan in UTF-8, or in UTF-16 with a byte order mark. Does not close the stream.
     *
     * @throws PlanFormatException if the plan is malformed, or too large for the heap of this JVM
     */
    public static Plan read(InputStream in) throws IOException {
        return read(PlanDecoder.decode(in, Runtime.getRuntime().maxMemory()));
    }

    /** Parses line by line, and tracks the line number for error messages. */
    private static final class Reader {
        private final Iterator<String> lines;
        private int number;

        private @Nullable String scenario;
        private @Nullable Long seed;
        private final TreeMap<String, String> knobs = new TreeMap<>();
        private final List<TimedFault> faults = new ArrayList<>();
        private final List<TimedOperation> operations = new ArrayList<>();
        private final List<Reseed> reseeds = new ArrayList<>();

        Reader(Iterator<String> lines) {
            this.lines = lines;
        }

        Plan read() throws PlanFormatException {
            try {
                return readAll();
            } catch (IllegalArgumentException e) {
                String cause = e.getMessage();
                throw new PlanFormatException(Math.max(number, 1), printable(cause == null ? e.toString() : cause));
            }
        }

        /** Makes an error's cause printable and short. The cause quotes the input, which may be a binary file or one very long line. */
        private static String printable(String cause) {
            String start = cause.length() > MAX_CAUSE_LENGTH ? cause.substring(0, MAX_CAUSE_LENGTH) + "..." : cause;
            return start.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        }

        private Plan readAll() {
            String header = next();
            checkArgument(!header.isEmpty(), "expected '" + HEADER + "', but the plan is empty");
            checkArgument(
                    HEADER.equals(header.replaceAll(SPACES, " ")), "expected '" + HEADER + "', found '" + header + "'");
            for (String line = next(); !line.equals(END); line = next()) {
                checkArgument(!line.isEmpty(), "the plan ends here, without 'end'");
                readLine(line);
            }
            String extra = next();
            checkArgument(extra.isEmpty(), "expected nothing after 'end', found '" + extra + "'");
            if (scenario == null || seed == null) {
                throw new IllegalArgumentException("the " + (seed == null ? "seed" : "scenario") + " is missing");
            }
            return new Plan(scenario, seed, PlanMigration.apply(knobs), faults, operations, reseeds);
        }

        private void readLine(String line) {
            String[] words = line.split(SPACES, 2);
            checkArgument(words.length == 2, "expected 'end' or a word and its value, found '" + line + "'");
            String rest = words[1];
            switch (words[0]) {
                case "scenario" -> {
                    checkArgument(scenario == null, "the scenario is given twice");
                    Plan.checkWord(rest);
                    scenario = rest;
                }
                case "seed" -> {
                    checkArgument(seed == null, "the seed is given twice");
                    seed = number("the seed", rest);
                }
                case "knob" -> {
                    String[] knob = split(rest, "knob NAME VALUE");
                    checkArgument(knobs.putIfAbsent(knob[0], knob[1]) == null, "knob " + knob[0] + " is given twice");
                }
                case "fault" -> {
                    String[] fault = split(rest, "fault TIME NAME FIELDS");
                    TimedFault timed = new TimedFault(
                            number("the time", fault[0]), FaultText.read(fault[1].replaceAll(SPACES, " ")));
                    addInOrder(faults, timed, TimedFault::at);
                }
                case "op" -> {
                    String[] op = split(rest, "op TIME OPERATION");
                    addInOrder(operations, new TimedOperation(number("the time", op[0]), op[1]), TimedOperation::at);
                }
                case "reseed" -> readReseed(rest);
                default ->
                    throw new IllegalArgumentException(
                            "expected scenario, seed, knob, fault, op, reseed or end, found '" + words[0] + "'");
            }
        }

        private void readReseed(String fields) {
            Matcher matcher = RESEED.matcher(fields);
            checkArgument(matcher.matches(), "expected 'reseed at=TIME salt=NUMBER'");
            Reseed reseed = new Reseed(number("the time", matcher.group(1)), number("the salt", matcher.group(2)));
            addInOrder(reseeds, reseed, Reseed::at);
        }

        /** Returns the next line that is neither empty nor a comment, or an empty string at the end of the text. */
        private String next() {
            while (lines.hasNext()) {
                number++;
                String line = lines.next().strip();
                if (!line.isEmpty() && !line.startsWith("#")) {
                    return line;
                }
            }
            return "";
        }

        private static String[] split(String rest, String form) {
            String[] parts = rest.split(SPACES, 2);
            checkArgument(parts.length == 2, "expected '" + form + "'");
            return parts;
        }

        private static long number(String what, String text) {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(what + " must be a whole number, is '" + text + "'", e);
            }
        }

        private static <T> void addInOrder(List<T> earlier, T line, ToLongFunction<T> time) {
            long before = earlier.isEmpty() ? 0 : time.applyAsLong(Iterables.getLast(earlier));
            long after = time.applyAsLong(line);
            checkArgument(before <= after, "expected lines in order of time, but %s follows %s", after, before);
            earlier.add(line);
        }
    }
}
