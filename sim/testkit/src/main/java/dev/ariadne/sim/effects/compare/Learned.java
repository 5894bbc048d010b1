package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The observations of a {@code Learner}. They do not change once the learning has ended, and all runs of a test share them. */
@SuppressWarnings("serial")
public final class Learned implements Serializable {
    public final List<Trial> trials = new ArrayList<>();
    public final Masks masks = new Masks();
    public final Rounding rounding = new Rounding();
    public final FurtherDatabases further = new FurtherDatabases();
    public final LearnedResponses responses = new LearnedResponses();

    /** The reason for each place whose common data is not compared. */
    public final Map<String, String> skipped = new TreeMap<>();

    /** The shared columns of which only the total is compared, because equal operations change different rows. */
    public final Set<String> summed = new TreeSet<>();

    /** The table to which each column refers that the schema does not declare as a foreign key. */
    public final Map<Column, String> references = new LinkedHashMap<>();

    /** The columns whose numbers resemble times, but do not follow the clock. */
    public final Set<Column> amounts = new LinkedHashSet<>();

    /** The changes of whole rows after their responses, and those between the commits of an operation. */
    public final List<Counts> lateChanges = new ArrayList<>();

    public final List<Counts> commits = new ArrayList<>();

    /** The rows that an operation has between its commits. Only the learning run records them, because races need none. */
    public final Set<Row> passingRows = new LinkedHashSet<>();

    /** The tables whose rows change after the response. */
    public final Set<String> lateTables = new TreeSet<>();

    public List<Row> sharedRows = List.of();

    /** The rows of the first operations, at once and after the background work. */
    public Counts primed = Counts.NONE;

    /** The time after which the rows of an operation stop changing, and the time for which the learner has watched them. */
    public Duration delay = Duration.ZERO;

    public Duration watched = Duration.ZERO;

    /** The time within which a request has changed the common data. */
    public Duration commonWait = Duration.ZERO;

    /** Returns a time that is ample for the background work of a request. */
    public Duration settlingTime() {
        return delay.plus(commonWait).multipliedBy(4).plusSeconds(2);
    }

    public static Row asTotal(Row number) {
        return new Row(number.table(), "all shared rows", number.cells());
    }

    public static String settingFor(Set<String> places) {
        return ".ignoring(\"" + String.join("\", \"", places) + "\")";
    }
}
