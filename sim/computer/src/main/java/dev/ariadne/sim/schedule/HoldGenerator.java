package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Mixer;
import dev.ariadne.sim.world.World;
import java.util.List;

/**
 * Generates holds and spurious wake-ups from the seed. A hold delays a thread at a code site.
 *
 * <p>It makes a choice when a site is first passed in a new context, and then at exponentially growing intervals, so a rare site gets about as many
 * holds as a hot one. A context is the thread's previous site and the site that started the thread. A hold can also apply to all later threads in the
 * same context, so the chance of exposing a bug does not fall with the number of threads that run the same code.
 *
 * <p>The chance of a hold falls with the number of choices so far. A small program therefore gets a hold at every few sites, and a large one
 * gets a few dozen holds.
 */
final class HoldGenerator implements Strategy {
    /** The duration of a hold is distributed log-uniformly between 1/256 of the longest hold and the longest hold. */
    private static final int OCTAVES = 8;

    /**
     * A hold is less likely by this factor at later passes of a site, because there are many of them. The same factor applies before an unlock, where
     * a hold only delays the other threads.
     */
    private static final int PENALTY = 6;

    private static final double REPEAT_CHANCE = 0.75;
    private static final double WAKE_UP_CHANCE = 0.5;

    /** In the long run, threads are held for at most 1/n of simulated time, where n is this number. */
    private static final int TIME_SHARE = 20;

    private static final int REPEATS_MAX = 500;

    private final World world;
    private final Schedule schedule;
    private long salt;

    /** The chance of a hold at the first choices of a run: 1/2, 1/4 or 1/8. It is 0 until the first choice. */
    private double density;

    private final Odds ownCode = new Odds(12, 1.0 / 64);
    private final Odds libraries = new Odds(2, 1.0 / 2_048);
    private final Odds ownSteps = new Odds(12, 1.0 / 16);
    private final Odds librarySteps = new Odds(4, 1.0 / 128);

    private long longestNanos;

    /** The time for which threads may still be held. It is refilled as simulated time passes, up to twice the longest hold. */
    private long creditNanos;

    private long refilledAt;

    /** The end of the latest hold. Holds that overlap are charged only once. */
    private long heldUntil;

    /** A generated hold that also applies to other threads that pass the site in the same context. */
    static final class Rule {
        final long context;
        final long nanos;
        int repeatsLeft = REPEATS_MAX;
        int lastThread;

        Rule(long context, long nanos, int thread) {
            lastThread = thread;
            this.context = context;
            this.nanos = nanos;
        }
    }

    /** The probability of a hold in one group of sites, which decreases as the run makes more choices. */
    private final class Odds {
        private final double weight;
        private final double floor;
        private long choices;

        Odds(double weight, double floor) {
            this.weight = weight;
            this.floor = floor;
        }

        double next() {
            return Math.min(density, Math.max(floor, weight / ++choices));
        }
    }

    HoldGenerator(World world, Schedule schedule) {
        this.world = world;
        this.schedule = schedule;
    }

    /** Returns whether holds are being generated. A run that continues a plan makes its first choice after the reseed. */
    private boolean isOn() {
        boolean isOn = schedule.generatesHolds();
        if (isOn && density == 0) {
            Draws draws = world.draws("schedule.holds");
            salt = draws.nextLong();
            density = 1.0 / (2 << draws.nextInt(3));
            longest(schedule.longestHoldNanos());
        }
        return isOn;
    }

    void longest(long nanos) {
        longestNanos = nanos;
        creditNanos = 2 * nanos;
    }

    @Override
    public void restart() {
        List.of(ownCode, libraries, ownSteps, librarySteps).forEach(odds -> odds.choices = 0);
    }

    @Override
    public long atPoint(Pass pass) {
        return pass.hasRivals() && isOn()
                ? holdAt(pass.site(), pass.previous(), pass.start(), pass.thread())
                : Schedule.NO_HOLD;
    }

    @Override
    public long atAccess(Pass pass) {
        return atPoint(pass);
    }

    private long holdAt(Site site, Site previous, Site start, int thread) {
        long context = previous.key + 31 * start.key;
        long bit = 1L << Mixer.mix(context ^ salt);
        boolean isNew = (site.contexts & bit) == 0;
        if (isNew || --site.passesUntilChoice <= 0) {
            site.contexts |= bit;
            // Each choice has its own random stream, so that a change at one site does not move the holds at all other
            // sites.
            Draws draws = world.draws("schedule.hold", site.machine, site.key, site.passes);
            site.passesUntilChoice = 1 + draws.nextLong(site.passes);
            boolean isPromising = isNew && !site.code.releasesLock();
            double chance = (site.isOwn ? ownCode : libraries).next() / (isPromising ? 1 : PENALTY);
            // A thread that has just sent a request may be overtaken by the response.
            if (draws.chance(previous.use == SiteCoverage.Use.SEND ? Math.min(0.5, 4 * chance) : chance)) {
                return begin(site, context, thread, draws);
            }
        }
        return site.rules == null ? Schedule.NO_HOLD : repeat(site, site.rules, context, thread);
    }

    /**
     * Steps are rare and are always slow on a real computer, so they have their own odds. Only even seeds delay them, so that the other seeds spend all
     * their hold time on other races.
     */
    @Override
    public long atStep(Pass pass) {
        if (world.seed() % 2 != 0 || !isOn()) {
            return Schedule.NO_HOLD;
        }
        Site step = pass.site();
        Draws draws = world.draws("schedule.hold", step.machine, step.key, step.passes);
        return draws.chance((step.isOwn ? ownSteps : librarySteps).next()) ? duration(draws) : Schedule.NO_HOLD;
    }

    /** Generates the duration of a hold and charges it. Returns {@link Schedule#NO_HOLD} if it exceeds the budget. */
    private long duration(Draws draws) {
        long nanos = randomDuration(draws, longestNanos);
        return charge(nanos) ? nanos : Schedule.NO_HOLD;
    }

    static long randomDuration(Draws draws, long longestNanos) {
        long limit = Math.max(2, longestNanos >> draws.nextInt(OCTAVES));
        return draws.nextLong(limit / 2, limit);
    }

    private long begin(Site site, long context, int thread, Draws draws) {
        long nanos = duration(draws);
        if (nanos != Schedule.NO_HOLD && draws.chance(REPEAT_CHANCE)) {
            site.add(new Rule(context, nanos, thread));
        }
        return nanos;
    }

    private long repeat(Site site, List<Rule> rules, long context, int thread) {
        for (Rule rule : rules) {
            if (rule.context == context && rule.lastThread != thread) {
                rule.lastThread = thread;
                if (rule.repeatsLeft-- > 0 && charge(rule.nanos)) {
                    return rule.nanos;
                }
                site.rules = null;
                break;
            }
        }
        return Schedule.NO_HOLD;
    }

    /** Returns whether a hold fits into the budget of hold time. The budget prevents holds from causing timeouts in correct programs. */
    private boolean charge(long nanos) {
        long now = world.now();
        creditNanos = Math.min(2 * longestNanos, creditNanos + (now - refilledAt) / TIME_SHARE);
        refilledAt = now;
        long cost = Math.max(0, now + nanos - Math.max(now, heldUntil));
        if (cost > creditNanos) {
            return false;
        }
        creditNanos -= cost;
        heldUntil = Math.max(heldUntil, now + nanos);
        return true;
    }

    /** Returns whether a wait ends spuriously. Waits in libraries never end spuriously, because the user could not fix the resulting bugs. */
    boolean wakesUpAt(Site site) {
        return site.isOwn
                && world.draws("schedule.wake-up", site.machine, site.key, site.waits)
                        .chance(WAKE_UP_CHANCE / site.waits);
    }
}
