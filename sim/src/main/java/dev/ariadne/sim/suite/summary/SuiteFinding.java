package dev.ariadne.sim.suite.summary;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.ariadne.sim.engine.run.FindingId;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A problem that {@code -Dsim.all} has found, in any of its modes. It fails its test unless the team has accepted it.
 *
 * @param id null for a finding that a team cannot accept
 * @param test the key of the test that has shown it
 * @param subject follows the title of the kind in the headline
 * @param details the lines below the headline
 * @param html a richer form of the details for the page, or an empty string
 * @param rank orders the findings of one kind, and is 0 for the worst
 */
public record SuiteFinding(
        FindingKind kind,
        @Nullable FindingId id,
        String test,
        String subject,
        List<String> details,
        String html,
        Reproduction reproduction,
        int rank)
        implements Serializable {
    /**
     * The ways to see a finding again. Each is an empty string if the finding lacks it.
     *
     * @param hash the hash of the run up to the finding
     * @param page the absolute path of that run's page
     */
    public record Reproduction(String replay, String verify, String hash, String page) implements Serializable {
        public static Reproduction of(String replay) {
            return new Reproduction(replay, "", "", "");
        }
    }

    public SuiteFinding {
        details = List.copyOf(details);
    }

    /** Creates a finding of a kind that has no ranks. */
    public SuiteFinding(
            FindingKind kind,
            @Nullable FindingId id,
            String test,
            String subject,
            List<String> details,
            String html,
            Reproduction reproduction) {
        this(kind, id, test, subject, details, html, reproduction, 0);
    }

    public String headline() {
        return kind.title + ": " + subject;
    }

    /** Returns the word that names the test in the accepted file. */
    public String owner() {
        return kind.ownerOf(test);
    }

    /** Returns the comment of a new entry in the accepted file. */
    public String comment() {
        return kind.isOfMainCode() ? headline() : details.get(0);
    }

    String origin() {
        return (id == null ? "From " : "Finding " + id + ", from ")
                + test
                + (reproduction.hash.isEmpty() ? "" : ", hash " + reproduction.hash);
    }

    /** Returns the commands by their labels. */
    Map<String, String> commands() {
        return Maps.filterValues(
                ImmutableMap.of("Replay", reproduction.replay, "Verify", reproduction.verify),
                command -> !command.isEmpty());
    }

    /** Returns the headline, followed by the indented report. */
    public List<String> lines() {
        return linesWith(details);
    }

    /** Like {@link #lines}, with only the first paragraph of the details. */
    public List<String> briefLines() {
        return linesWith(details.stream().takeWhile(line -> !line.isEmpty()).toList());
    }

    private List<String> linesWith(List<String> shown) {
        List<String> lines = new ArrayList<>(shown);
        lines.add(origin());
        commands().forEach((label, command) -> lines.add(label + ": " + command));
        lines.replaceAll(line -> line.isEmpty() ? line : "  " + line);
        lines.add(0, headline());
        return lines;
    }
}
