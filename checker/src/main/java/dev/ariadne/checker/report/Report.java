package dev.ariadne.checker.report;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Suppliers;
import com.google.common.base.Verify;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.history.Recording;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Partition;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.ObjectVerdict;
import dev.ariadne.checker.search.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A verdict with its explanation, as terminal text, an HTML page, an SVG chart or JSON. The same history and verdict
 * always produce the same bytes.
 *
 * <p>Objects that are not linearizable come first, in order of their failing events. Objects with an unknown verdict
 * follow, and then the linearizable objects. A {@linkplain Verdict#isVacuous vacuous} history is shown as unknown, and not as
 * linearizable.
 */
public final class Report {
    /** The step budget for an object's core is a base amount plus an amount per operation. */
    private static final long STEPS_MIN = 5_000_000;

    private static final int STEPS_EACH = 200;

    /** The maximum number of objects to explain. The others get only a verdict. */
    private static final int FINDINGS_MAX = 12;

    /**
     * The report on one object.
     *
     * @param name the object's key, or an empty string if it has none
     * @param explanation computes the finding on first use; null if the object is not explained
     */
    record Part(
            String name,
            Partition partition,
            ObjectVerdict verdict,
            @Nullable Supplier<Finding> explanation) {
        /** Returns all operations on the object, including failed ones. */
        List<Operation> operations() {
            return partition.operations();
        }

        /** Returns null if the object has no violation or is not among the first {@link #FINDINGS_MAX} objects with a violation. */
        @Nullable
        Finding finding() {
            return explanation == null ? null : explanation.get();
        }
    }

    /** The name of the history's source. */
    final String source;

    final String modelName;
    final History history;
    final Verdict verdict;

    final OutcomeCounts counts;

    /** Remarks on how the history was read. */
    final List<String> remarks;

    /** The objects, with those that are not linearizable first. */
    final List<Part> parts = new ArrayList<>();

    private Report(String source, String modelName, Model<?> model, Recording recording, Verdict verdict) {
        History history = recording.history();
        this.remarks = recording.remarks();
        this.source = Labels.clean(source);
        this.modelName = Labels.clean(modelName);
        this.history = history;
        this.verdict = verdict;
        this.counts = OutcomeCounts.of(history);
        List<Partition> partitions = model.partitions(history);
        List<Verdict.OfObject> objects = verdict.objects();
        checkArgument(
                partitions.size() == objects.size(),
                "the verdict covers the objects %s, but the history has %s",
                objects,
                partitions.size());
        IntStream.range(0, objects.size())
                .boxed()
                .sorted(Comparator.comparing(
                                (Integer i) -> objects.get(i).verdict().answer())
                        .reversed()
                        .thenComparing(i -> objects.get(i).verdict().event().orElse(0)))
                .forEach(i -> add(partitions.get(i), objects.get(i).verdict()));
    }

    private void add(Partition partition, ObjectVerdict verdict) {
        if (!verdict.order().isEmpty()) {
            String objection = OrderVerifier.objection(partition.model(), partition.operations(), verdict.order());
            Verify.verify(objection.isEmpty(), "the verdict's order is wrong: %s", objection);
        }
        boolean isExplained = verdict.answer() == Answer.NOT_LINEARIZABLE && parts.size() < FINDINGS_MAX;
        Object key = partition.key();
        String name = key == null ? "" : Labels.value(key);
        long stepBudget = STEPS_MIN + (long) STEPS_EACH * partition.operations().size();
        Supplier<Finding> explanation = Suppliers.memoize(() -> Finding.of(
                partition.model(), partition.operations(), verdict.event().orElseThrow(), stepBudget));
        parts.add(new Part(name, partition, verdict, isExplained ? explanation : null));
    }

    /**
     * Creates the report for a verdict on {@code history} under {@code model}. {@code source} and {@code modelName}
     * appear in the title. The report verifies the verdict: it throws if a claimed order is invalid, or if it finds an
     * order while explaining a violation.
     */
    public static Report of(String source, String modelName, Model<?> model, History history, Verdict verdict) {
        return of(source, modelName, model, new Recording(history, List.of()), verdict);
    }

    /**
     * Like {@link #of(String, String, Model, History, Verdict)}, and includes the remarks on how the history was read.
     */
    public static Report of(String source, String modelName, Model<?> model, Recording recording, Verdict verdict) {
        return new Report(source, modelName, model, recording, verdict);
    }

    /** Returns whether the history is linearizable only because none of its reads succeeded. */
    boolean isVacuous() {
        return verdict.isVacuous();
    }

    /** Returns the answer to show for the history or one of its objects. A vacuous pass is shown as unknown. */
    Answer shown(Answer answer) {
        return isVacuous() ? Answer.UNKNOWN : answer;
    }

    /** Returns a short explanation of the violation, or an empty string if none was found. */
    public String text() {
        StringBuilder out = new StringBuilder();
        long failing = parts.stream()
                .filter(part -> part.verdict().answer() == Answer.NOT_LINEARIZABLE)
                .count();
        Finding finding = parts.isEmpty() ? null : parts.get(0).finding();
        if (finding == null) {
            return "";
        }
        Core core = finding.core();
        out.append(finding.anomaly().kind().title()).append(": ");
        out.append(finding.anomaly().sentence()).append("\n\n");
        out.append(TextChart.of(core.operations(), finding.related(), core.failing()))
                .append('\n');
        out.append("core ---: ").append(coreInWords(core)).append('\n');
        if (!finding.related().isEmpty()) {
            out.append("others ...: related operations that are not in the core\n");
        }
        out.append("first impossible completion: event ")
                .append(core.failing().deadline())
                .append(", ")
                .append(Labels.subject(core.failing()))
                .append('\n');
        finding.possibleStates().reasons().stream()
                .limit(4)
                .forEach(reason -> out.append("  ").append(reason).append('\n'));
        if (failing > 1) {
            out.append(failing - 1)
                    .append(failing == 2 ? " more object is" : " more objects are")
                    .append(" not linearizable: ");
            List<String> names = parts.subList(1, (int) Math.min(failing, 9)).stream()
                    .map(Part::name)
                    .toList();
            out.append(String.join(", ", names)).append(failing > 9 ? ", …\n" : "\n");
        }
        return out.toString();
    }

    /** Describes a core's size, whether it is minimal, and how it was verified. */
    static String coreInWords(Core core) {
        int size = core.operations().size();
        return size
                + (size == 1 ? " operation" : " operations")
                + (core.since() == 0 ? "" : ", given all completions up to event " + core.since())
                + (core.elements().isEmpty() ? "" : ", " + Labels.lookingAt(core.elements()))
                + (core.minimal()
                        ? size == 1 ? "" : "; without any one of them, a valid order exists"
                        : "; possibly not minimal, because the search ran out of steps")
                + (core.rechecked() ? "; rechecked by brute force" : "");
    }

    /** Returns the verdict and its explanation as JSON. */
    public String json() {
        return Markup.json(new ReportData(this).explained()) + "\n";
    }

    /** Returns a self-contained HTML page. */
    public String html() {
        return new Page(this).html();
    }

    /** Returns a chart of the first violation, or of the start of the history if there is none. */
    public String svg() {
        return new Page(this).svg();
    }
}
