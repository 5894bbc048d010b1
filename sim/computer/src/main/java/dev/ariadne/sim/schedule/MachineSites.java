package dev.ariadne.sim.schedule;

import com.google.common.base.Strings;
import dev.ariadne.sim.agent.CodeSite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The sites that one machine has reached in a run. */
public final class MachineSites {
    /** The number of static initializers that all processes of the machine have run. */
    long initializers;

    private static final int PAGE_BITS = 7;
    private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

    private static final Pattern CALLERS_SUFFIX = Pattern.compile("~\\p{XDigit}{8}$");

    /** The delays of this machine's threads. */
    public final HeldTime heldTime;

    private final Schedule schedule;
    private final int machine;

    /** The sites by their indexes. The table has two levels, because a run reaches few of the sites that a JVM knows. */
    private @Nullable Site[] @Nullable [] pages = new Site[0][];

    /** The sites in the order in which they were first reached. */
    private final List<Site> reached = new ArrayList<>();

    private final Map<String, Site> variants = new LinkedHashMap<>();
    private final Map<String, Pending> pending = new LinkedHashMap<>();
    private boolean hasPendingVariant;
    private boolean startsPromptly;

    MachineSites(Schedule schedule, int machine) {
        this.schedule = schedule;
        this.machine = machine;
        heldTime = new HeldTime(schedule::now);
    }

    /** Returns the site with the index of a {@link CodeSite}, or null if the machine has not reached it. */
    public @Nullable Site find(int index) {
        int number = index >>> PAGE_BITS;
        Site[] page = number < pages.length ? pages[number] : null;
        return page == null ? null : page[index & PAGE_MASK];
    }

    /**
     * Adds a site that the machine has reached for the first time.
     *
     * @param inPlan returns a source line as the {@link LineTable} names it
     * @param isOwn returns whether the search prefers a class
     */
    public Site add(int index, UnaryOperator<StackTraceElement> inPlan, Predicate<String> isOwn) {
        int number = index >>> PAGE_BITS;
        if (number >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * number + 1);
        }
        Site[] page = pages[number];
        if (page == null) {
            page = new Site[PAGE_MASK + 1];
            pages[number] = page;
        }
        CodeSite code = CodeSite.at(index);
        Site site = create(
                code,
                code.nameAt(inPlan.apply(code.frame())),
                isOwn.test(code.frame().getClassName()));
        page[index & PAGE_MASK] = site;
        return site;
    }

    /** Returns the site of a {@linkplain CodeSite#step step} of a call. */
    public Site step(Site call, CodeSite.Kind kind, UnaryOperator<StackTraceElement> inPlan) {
        int index = call.code.step(kind).index();
        Site site = find(index);
        return site == null ? add(index, inPlan, any -> call.isOwn) : site;
    }

    /** Keeps the seed from delaying the machine's first bind. */
    public void startPromptly() {
        startsPromptly = true;
    }

    /** Returns whether the seed may delay the pass of a step that has just been counted. */
    public boolean mayDelay(Site step, CodeSite.Kind kind) {
        return !(startsPromptly && kind == CodeSite.Kind.BIND && step.passes == 1);
    }

    /** Returns whether a fault of a saved plan uses the variants of {@link #withCallers}. Finding the callers takes a stack walk. */
    public boolean needsCallers() {
        return hasPendingVariant;
    }

    /** Returns the variant of a site for one chain of callers, given as a hash. The variant's name ends with a tilde and that hash. */
    public Site withCallers(Site site, int callers) {
        return variants.computeIfAbsent(
                site.name + "~" + HexFormat.of().toHexDigits(callers), name -> create(site.code, name, site.isOwn));
    }

    private Site create(CodeSite code, String name, boolean isOwn) {
        Site site = new Site(machine, code, name, isOwn);
        site.pending = pending.isEmpty() ? null : pending.get(name);
        reached.add(site);
        return site;
    }

    Pending pendingAt(String name) {
        hasPendingVariant |= CALLERS_SUFFIX.matcher(name).find();
        return pending.computeIfAbsent(name, any -> {
            Pending created = new Pending();
            reached.stream().filter(site -> site.name.equals(name)).forEach(site -> site.pending = created);
            return created;
        });
    }

    /** Returns whether the machine has come to the pass or the wait at which a switch is planned. */
    public boolean hasReached(Switch planned) {
        return chancesFor(planned) >= planned.nth();
    }

    /** Returns the number of passes or waits so far at the site of a switch. */
    public long chancesFor(Switch planned) {
        return reached.stream()
                .filter(site -> site.name.equals(planned.site()))
                .mapToLong(site -> site.chancesFor(planned))
                .max()
                .orElse(0);
    }

    /** Returns a switch at each of the other sites of its source file that the machine has passed. The sites of its method come first. */
    public List<Switch> neighboursOf(Switch planned) {
        return reached.stream()
                .filter(site -> site.chancesFor(planned) > 0
                        && planned.site()
                                .startsWith(site.code.frame().getClassName().replaceFirst("\\$.*", "")))
                .sorted(Comparator.comparingInt(
                        site -> -Strings.commonPrefix(site.name, planned.site()).length()))
                .map(site -> new Switch(
                        machine, site.name, Math.min(planned.nth(), site.chancesFor(planned)), planned.nanos()))
                .filter(other -> !other.equals(planned))
                .toList();
    }

    List<Site> reached() {
        return reached;
    }

    public void countInitializer() {
        initializers++;
        schedule.afterInitializer.run();
    }
}
