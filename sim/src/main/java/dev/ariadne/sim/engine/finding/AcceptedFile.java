package dev.ariadne.sim.engine.finding;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.FileText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the checked-in file of the problems that a team accepts. */
public final class AcceptedFile {
    public static final String NAME = "ariadne-accepted.txt";
    public static final String FINDING = "finding";

    private static final String HEADER = """
            # The known problems of this project's tests under Ariadne. -Dsim.accept updates this file.
            # flaky: the test may fail on some runs. not-simulated: a plain JVM decides. no-verdict: the test is skipped.
            # finding: a known bug that a @SimTest finds. Any other finding still fails that test.
            """;
    private static final String COMMENT = "(?:\\s+#\\s*(.*))?";
    private static final List<Pattern> LINES = List.of(
            Pattern.compile("(flaky|not-simulated|no-verdict)\\s+([^\\s#]+#\\S+)" + COMMENT),
            Pattern.compile("(finding)\\s+(" + AcceptedFinding.FORMAT + ")" + COMMENT));
    private static final int COMMENT_LENGTH_MAX = 160;

    /** @param test for a finding, the test is followed by the finding's ID */
    public record Entry(String category, String test) {}

    /** The entries with their comments. */
    private final Map<Entry, String> entries =
            new TreeMap<>(Comparator.comparing(Entry::test).thenComparing(Entry::category));

    /** The lines that consist of a comment, apart from the header. */
    private final List<String> comments = new ArrayList<>();

    /**
     * Reads the file in the folder of the outermost project, if there is one.
     *
     * @throws BadSettingException if a line is malformed
     */
    public AcceptedFile(Path top) {
        Path file = top.resolve(NAME);
        // A merge can move the byte order mark of the first line to a later line.
        List<String> lines = Splitter.onPattern("\\R\ufeff?").trimResults().splitToList(read(file));
        for (int index = 0; index < lines.size(); index++) {
            String text = lines.get(index);
            Matcher line = LINES.stream()
                    .map(format -> format.matcher(text))
                    .filter(Matcher::matches)
                    .findFirst()
                    .orElse(null);
            if (line != null) {
                entries.put(
                        new Entry(line.group(1), line.group(2).replaceAll("\\s+", " ")),
                        Strings.nullToEmpty(line.group(3)));
            } else if (text.startsWith("#") && HEADER.lines().noneMatch(text::equals)) {
                comments.add(text);
            } else if (!text.isEmpty() && !text.startsWith("#")) {
                throw new BadSettingException(
                        file + ", line " + (index + 1) + ": '" + Abbreviation.middle(text, 80)
                                + "' is not a valid entry. "
                                + (text.startsWith(FINDING)
                                        ? "Write the test and the finding's ID, as in 'finding CartTest.adds 3fa2c1-9b0e'. Only these words may follow: "
                                                + Joiner.on(", ").join(Qualifier.values()) + ", and in=MODULE:PACKAGE."
                                        : "Write flaky, not-simulated or no-verdict, and then a test such as com.acme.CartTest#adds."));
            }
        }
    }

    private static String read(Path file) {
        try {
            return FileText.decodeLeniently(bytesOf(file)); // a comment may be in another encoding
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
        entries.forEach((entry, comment) -> text.append(
                entry.category() + " " + entry.test() + (comment.isEmpty() ? "" : "  # " + comment) + "\n"));
        return text.toString();
    }

    /** Returns a view from which the caller can remove entries. */
    public Set<Entry> entries() {
        return entries.keySet();
    }

    /** An entry that exists keeps its comment. */
    public void add(Entry entry, String comment) {
        entries.putIfAbsent(entry, Abbreviation.middle(comment.replaceAll("[\\s\\v]+", " "), COMMENT_LENGTH_MAX));
    }

    /** Returns whether an entry names a finding, exactly or with an asterisk. */
    public boolean listsFinding(String test, String scope, FindingId id) {
        return findings().stream().anyMatch(entry -> entry.isOfTest(test, scope) && entry.names(id));
    }

    /** Adds a finding without qualifiers. */
    public void addFinding(String test, String scope, FindingId id, String comment) {
        addFinding(new AcceptedFinding(test, id, Set.of(), scope), Set.of(), comment);
    }

    /** Returns the accepted findings of all tests. */
    List<AcceptedFinding> findings() {
        return entries.keySet().stream()
                .filter(entry -> entry.category.equals(FINDING))
                .map(entry -> AcceptedFinding.parse(entry.test))
                .toList();
    }

    /**
     * Adds a finding, or widens its entry. The result keeps the comments and the qualifiers of that entry and of the imprecise entries that have covered
     * the finding. It has the given comment only if there is no such entry.
     */
    void addFinding(AcceptedFinding found, Set<AcceptedFinding> imprecise, String comment) {
        AcceptedFinding merged = found;
        Set<String> kept = new LinkedHashSet<>();
        for (Entry entry : List.copyOf(entries.keySet())) {
            AcceptedFinding earlier = entry.category.equals(FINDING) ? AcceptedFinding.parse(entry.test) : null;
            if (earlier != null && (earlier.isFor(found) || imprecise.contains(earlier))) {
                merged = merged.widenedBy(earlier);
                kept.add(earlier.isFor(found) ? entries.remove(entry) : entries.get(entry));
            }
        }
        Entry added = new Entry(FINDING, merged.toString());
        if (kept.isEmpty()) {
            add(added, comment);
        } else {
            kept.remove("");
            entries.put(added, String.join("; ", kept));
        }
    }

    void removeFindings(Set<AcceptedFinding> findings) {
        entries.keySet()
                .removeIf(entry ->
                        entry.category.equals(FINDING) && findings.contains(AcceptedFinding.parse(entry.test)));
    }
}
