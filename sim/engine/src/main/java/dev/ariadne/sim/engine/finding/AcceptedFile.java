package dev.ariadne.sim.engine.finding;

import com.google.common.base.CharMatcher;
import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import dev.ariadne.sim.engine.run.Facts;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.FileText;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes the checked-in file of the findings that a team accepts. The package's note describes its formats. */
public final class AcceptedFile {
    public static final String NAME = "ariadne-accepted.txt";
    public static final String FINDING = "finding";

    /** The subject in the {@link FindingId} of an existing test that fails in some runs. */
    public static final String FLAKY = "flaky";

    /** The subject in the {@link FindingId} of an existing test that has no verdict. */
    public static final String NO_VERDICT = "no-verdict";

    private static final String HEADER = """
            # The known problems of this project's tests under Ariadne. -Dsim.accept updates this file.
            # Each entry accepts one finding of a test. Its facts let later versions of Ariadne migrate it.
            """;

    private static final String HEADER_OF_FORMAT_3 =
            "# Each line accepts one finding of a test. Any other finding still fails that test.";

    private static final Set<String> HEADER_OF_FORMAT_2 = Set.of(
            "# flaky: the test may fail on some runs. not-simulated: a plain JVM decides. no-verdict: the test is skipped.",
            "# finding: a known bug that a @SimTest finds. Any other finding still fails that test.");

    /** Begins the line that follows the entries of format 2 in a file of a later format. */
    private static final String END_OF_FORMAT_2 = "# Version 0.7.0 wrote the entries above.";

    private static final String COMMENT = "(?:\\s+#\\s*(?<comment>.*))?";
    private static final Pattern LINE = Pattern.compile("finding\\s+(" + AcceptedFinding.FORMAT + ")" + COMMENT);

    /** Matches the entries that version 0.7.0 wrote for existing tests. */
    private static final Pattern OLD_LINE =
            Pattern.compile("(flaky|not-simulated|no-verdict)\\s+([^\\s#]+#\\S+)" + COMMENT);

    private static final int COMMENT_LENGTH_MAX = 160;

    /** The entries with their comments. */
    private final Map<AcceptedFinding, String> entries = new TreeMap<>(Comparator.comparing(AcceptedFinding::toString));

    /** The entries that may be older than version 0.8.0. */
    private final Set<AcceptedFinding> oldEntries = new HashSet<>();

    private final Map<FindingId, Facts> facts = new HashMap<>();

    /** A rewrite keeps the line ends of the file. */
    private final String lineEnd;

    /** The lines that consist of a comment, apart from the header. */
    private final List<String> comments = new ArrayList<>();

    /**
     * Reads the file in the folder of the outermost project, if there is one.
     *
     * @throws BadSettingException if a line is malformed
     */
    public AcceptedFile(Path top) {
        Path file = top.resolve(NAME);
        String contents = read(file);
        lineEnd = contents.contains("\r\n") ? "\r\n" : "\n";
        // A merge can move the byte order mark of the first line to a later line.
        List<String> lines = Splitter.onPattern("\\R\ufeff?").trimResults().splitToList(contents);
        for (int index = 0; index < lines.size(); index++) {
            String text = lines.get(index);
            Matcher line = LINE.matcher(text);
            Matcher old = OLD_LINE.matcher(text);
            Optional<FactsLine> stored = FactsLine.parse(text);
            if (stored.isPresent()) {
                facts.put(stored.get().id(), stored.get().facts());
            } else if (line.matches()) {
                add(AcceptedFinding.parse(line.group(1).replaceAll("\\s+", " ")), commentIn(line));
            } else if (old.matches()) {
                migrate(old);
            } else if (text.startsWith(END_OF_FORMAT_2)) {
                oldEntries.addAll(entries.keySet());
            } else if (text.startsWith("#") && !isHeader(text)) {
                comments.add(text);
            } else if (!text.isEmpty() && !text.startsWith("#")) {
                throw new BadSettingException(file + ", line " + (index + 1) + ": '" + Abbreviation.middle(text, 80)
                        + "' is not a valid entry. "
                        + "Write the test and the finding's ID, as in 'finding CartTest.adds 3fa2c1-9b0e'. Only these words may follow: "
                        + Joiner.on(", ").join(Qualifier.values()) + ", and in=MODULE:PACKAGE.");
            }
        }
        boolean hasLaterHeader = lines.contains(HEADER_OF_FORMAT_3)
                || lines.containsAll(HEADER.lines().toList());
        if (oldEntries.isEmpty() && (!hasLaterHeader || lines.stream().anyMatch(HEADER_OF_FORMAT_2::contains))) {
            oldEntries.addAll(entries.keySet());
        }
    }

    private static boolean isHeader(String line) {
        return HEADER.lines().anyMatch(line::equals)
                || line.equals(HEADER_OF_FORMAT_3)
                || HEADER_OF_FORMAT_2.contains(line);
    }

    /** Returns whether an entry without facts may come from version 0.7.0, many of whose IDs have changed. */
    boolean mayPredateFormat3(AcceptedFinding entry) {
        return oldEntries.contains(entry)
                && !entry.isImprecise()
                && !entry.id().isWildcard()
                && !facts.containsKey(entry.id());
    }

    /** A merge can repeat an entry with another comment. */
    private void add(AcceptedFinding entry, String comment) {
        entries.merge(entry, comment, (one, other) -> join(List.of(one, other)));
    }

    private static String join(List<String> comments) {
        return comments.stream().filter(each -> !each.isEmpty()).distinct().collect(Collectors.joining("; "));
    }

    private static String commentIn(Matcher line) {
        return Strings.nullToEmpty(line.group("comment"));
    }

    /**
     * An old entry has accepted any failure of its category, in every module. A test that is not simulated has never failed the build, so its
     * entry becomes a comment.
     */
    private void migrate(Matcher old) {
        if (old.group(1).equals("not-simulated")) {
            comments.add("# " + old.group());
        } else {
            FindingId any = FindingId.of(old.group(1), "").withAnyEvidence();
            add(new AcceptedFinding(old.group(2), any, Set.of(), null), commentIn(old));
        }
    }

    private static String read(Path file) {
        try {
            // A comment may be in another encoding.
            return Files.exists(file) ? FileText.decodeLeniently(bytesOf(file)) : "";
        } catch (IOException e) {
            throw new BadSettingException("Cannot read " + file + ": " + e.getMessage());
        }
    }

    private static byte[] bytesOf(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    /** Changes the file, and returns its new contents. The lock protects the entries that the build's other test JVMs add meanwhile. */
    public static synchronized AcceptedFile update(Path top, Consumer<AcceptedFile> change) {
        Path file = top.resolve(NAME);
        try (FileChannel lock = FileChannel.open(
                Files.createDirectories(top.resolve("target")).resolve(NAME + ".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            lock.lock();
            // A rewrite would lose the malformed characters.
            FileText.decode(
                    bytesOf(file),
                    (line, cause) -> new BadSettingException(
                            "Cannot update " + file + ": line " + line + ": " + cause + "; save the file as UTF-8"));
            AcceptedFile contents = new AcceptedFile(top);
            change.accept(contents);
            OutputFolder.writeAtomically(Files.exists(file) ? file.toRealPath() : file, contents.text());
            return contents;
        } catch (IOException e) {
            throw new BadSettingException("cannot write " + file + ": " + e);
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder(HEADER);
        comments.forEach(comment -> text.append(comment).append('\n'));
        append(text, Maps.filterKeys(entries, this::mayPredateFormat3));
        if (entries.keySet().stream().anyMatch(this::mayPredateFormat3)) {
            text.append(END_OF_FORMAT_2 + "\n");
        }
        append(text, Maps.filterKeys(entries, entry -> !mayPredateFormat3(entry)));
        return text.toString().replace("\n", lineEnd);
    }

    private void append(StringBuilder text, Map<AcceptedFinding, String> some) {
        some.forEach((entry, comment) -> {
            text.append(FINDING + " " + entry + (comment.isEmpty() ? "" : "  # " + comment) + "\n");
            factsOf(entry.id()).ifPresent(own -> text.append(new FactsLine(entry.id(), own).text() + "\n"));
        });
    }

    /** Returns the accepted findings of all tests. */
    public List<AcceptedFinding> findings() {
        return List.copyOf(entries.keySet());
    }

    String commentOf(AcceptedFinding entry) {
        return entries.getOrDefault(entry, "");
    }

    /** Returns nothing if an earlier version has written the entries with this ID. */
    Optional<Facts> factsOf(FindingId id) {
        return Optional.ofNullable(facts.get(id));
    }

    /** Keeps any facts that the ID already has, so that the file changes only with its findings. */
    void putFacts(FindingId id, Facts found) {
        facts.putIfAbsent(id, found.masked());
    }

    /** Returns a text as one short line without secrets. */
    static String asComment(String text) {
        String line =
                CharMatcher.whitespace().or(CharMatcher.javaIsoControl()).trimAndCollapseFrom(Secrets.mask(text), ' ');
        // The abbreviation can split a surrogate pair, which has no encoding.
        return Abbreviation.middle(line, COMMENT_LENGTH_MAX).replaceAll("\\p{Cs}", "?");
    }

    /**
     * Adds a finding, or widens its entry. The result keeps the comments and the qualifiers of that entry and of the entries that it replaces. It has
     * the given comment only if there is no such entry.
     */
    void addFinding(AcceptedFinding found, List<AcceptedFinding> replaced, String comment) {
        AcceptedFinding merged = found;
        List<String> kept = new ArrayList<>();
        for (AcceptedFinding earlier : findings()) {
            if (earlier.isFor(found) || replaced.contains(earlier)) {
                merged = merged.widenedBy(earlier);
                kept.add(commentOf(earlier));
            }
        }
        entries.keySet().removeIf(found::isFor);
        entries.put(merged, kept.isEmpty() ? asComment(comment) : join(kept));
    }

    void removeFindings(List<AcceptedFinding> findings) {
        findings.forEach(entries::remove);
    }
}
