package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of one code site on one machine. */
public final class Site {
    final int machine;
    final CodeSite code;
    final String name;
    final boolean isOwn;

    /** A copy of a value from {@link #code}, because reading it there would cost a cache miss at every pass. */
    private final boolean readsSharedState;

    /** A hash of the name, which is the same in every JVM. */
    final long key;

    SiteCoverage.Use use = SiteCoverage.Use.MEMORY;
    long passes;
    long waits;

    /** The switches and triggers that wait for this site, or null if there are none. */
    @Nullable
    Pending pending;

    // The state of the HoldGenerator.

    /** Has one bit for each context in which a thread has passed this site. */
    long contexts;

    long passesUntilChoice;

    /** The generated holds that apply to further passes, or null if there are none. */
    @Nullable
    List<HoldGenerator.Rule> rules;

    /** The passes that the {@link DenseSchedule} has counted. */
    long densePasses;

    /** How often the {@link LagGenerator} has made a choice here. */
    int lagChoices;

    /** How often the {@link FileHoldGenerator} has held a thread here. */
    int fileHolds;

    /** The passes that {@link AccessSwitches} has counted, and the round in which it has counted them. */
    long contestedPasses;

    int round;

    /** The passes until {@link AccessSwitches} makes its next choice. */
    long quietPasses;

    /** How often {@link AccessSwitches} has decided whether a read here is stale. */
    int staleChoices;

    /** The thread whose passes {@link Alternatives} is counting, and their number. */
    int latestThread;

    int passesOfThread;

    Site(int machine, CodeSite code, String name, boolean isOwn) {
        this.name = name;
        this.machine = machine;
        this.code = code;
        this.isOwn = isOwn;
        readsSharedState = code.readsSharedState();
        key = Mixer.mix(name.hashCode());
    }

    /** Returns the name of this site in the run's plan; see {@link LineTable}. */
    public String name() {
        return name;
    }

    public CodeSite code() {
        return code;
    }

    public boolean readsSharedState() {
        return readsSharedState;
    }

    public boolean isOwn() {
        return isOwn;
    }

    public long passes() {
        return passes;
    }

    /** Returns how often a switch of the given kind could have happened here. */
    long chancesFor(Switch kind) {
        return kind.nanos() == Switch.WAKE_UP ? waits : passes;
    }

    void add(HoldGenerator.Rule rule) {
        if (rules == null) {
            rules = new ArrayList<>();
        }
        rules.add(rule);
    }
}
