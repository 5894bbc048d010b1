package dev.ariadne.scenarios.cli.check;

import com.google.common.base.Preconditions;
import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnParser;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Symbol;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.ReadOptions;
import dev.ariadne.checker.history.Recording;
import dev.ariadne.checker.model.AnyFirst;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.ModelOptions;
import dev.ariadne.checker.model.ModelOptions.FailedCas;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.model.Partition;
import dev.ariadne.checker.report.FunctionCoverage;
import dev.ariadne.checker.report.Report;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Engine;
import dev.ariadne.checker.search.InitialStateChooser;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.NilReads;
import dev.ariadne.checker.search.Verdict;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.report.TransactionReport;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ariadne check}: prints the verdict on recorded histories and returns it as the exit code. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Checks recorded histories (Jepsen's EDN, or JSON) for linearizability or isolation.",
        exitCodeListHeading = "Exit codes (with several files, the first that applies to any of them):%n",
        exitCodeList = {
            "2:usage error, unreadable or ambiguous file, or engines that disagree",
            "1:not linearizable, or the isolation level is violated",
            "3:unknown, for example because the step budget ran out, or no read or no write succeeded",
            "0:linearizable, or the isolation level holds"
        })
public class CheckCommand extends BaseCommand implements Callable<Integer> {
    /**
     * The minimum of the default step budget. Longer histories get a budget in proportion to their number of
     * operations, because one indeterminate operation can take dozens of steps.
     */
    private static final long STEPS_MIN = 2_000_000;

    private static final long STEPS_EACH = 100;

    private static final String NOTHING = ": no operation was found, so there is nothing to check";

    /** The value of {@code --initial} that allows any initial state. */
    private static final Symbol UNKNOWN = new Symbol("unknown");

    /**
     * The results of a check, in ascending order of severity. If several files are checked, the most severe result
     * determines the exit code.
     */
    private enum End {
        LINEARIZABLE(0),
        UNKNOWN(3),
        NOT_LINEARIZABLE(1),
        REFUSED(2);

        final int exitCode;

        End(int exitCode) {
            this.exitCode = exitCode;
        }

        static End of(Answer answer) {
            return switch (answer) {
                case LINEARIZABLE -> LINEARIZABLE;
                case NOT_LINEARIZABLE -> NOT_LINEARIZABLE;
                case UNKNOWN -> UNKNOWN;
            };
        }

        static End of(Decision decision) {
            return switch (decision) {
                case HOLDS -> LINEARIZABLE;
                case BROKEN -> NOT_LINEARIZABLE;
                case UNKNOWN -> UNKNOWN;
            };
        }
    }

    /** The values of {@code --model}. */
    static final class ModelNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.concat(Models.NAMES.stream(), TransactionCheck.NAMES.stream())
                    .iterator();
        }
    }

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The history files. Use - for standard input.")
    @FileUse(Role.READS)
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--model",
            required = true,
            paramLabel = "MODEL",
            completionCandidates = ModelNames.class,
            description = "The type of object that the clients operated on: ${COMPLETION-CANDIDATES}.")
    private String modelName = "";

    @Option(
            names = "--level",
            paramLabel = "LEVEL",
            description = "For list-append and rw-register, the isolation level to check, such as snapshot-isolation"
                    + " (default: strict-serializable). For register, a consistency level to check instead of"
                    + " linearizability: sequential or causal.")
    private @Nullable String level;

    @Mixin
    private WorkloadSwitches workload = new WorkloadSwitches();

    @Option(
            names = "--initial",
            paramLabel = "EDN",
            description =
                    "The object's initial state (default: empty). Use 'unknown' to allow any initial state for each key.")
    private @Nullable String initial;

    @Option(
            names = "--independent",
            negatable = true,
            description = "Whether each operation's value is a pair [key value], where every key is an independent"
                    + " object (default: inferred from the history; always true for key-value and append-kv).")
    private @Nullable Boolean independent;

    @Mixin
    private HistoryInput input = new HistoryInput();

    @Option(
            names = "--failed-cas",
            paramLabel = "HOW",
            description = "The meaning of a compare-and-set that ended with :fail. 'ignore' (default): it did not run."
                    + " 'observe': it found a different value.")
    private @Nullable FailedCas failedCas;

    @Option(
            names = "--nil-read",
            paramLabel = "HOW",
            description =
                    "The meaning of a read that returned nil. 'absent' (default for stores and queues): the object was empty."
                            + " 'unknown': the result was not recorded. The other models need this option if the verdict depends on it.")
    private @Nullable NilRead nilRead;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            completionCandidates = CheckEngines.Names.class,
            description = "The search algorithm: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})."
                    + " 'all' runs every engine that supports the history, and fails if they disagree.")
    private String engineName = CheckEngines.AUTO;

    @Option(
            names = "--jobs",
            paramLabel = "J",
            description = "The number of partitions (independent parts of the history, such as keys) to check in"
                    + " parallel (default: the number of processors).")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--budget",
            paramLabel = "STEPS",
            description =
                    "The maximum number of search steps per partition (default: 2000000, or 100 per operation of the"
                            + " longest partition if that is more).")
    private @Nullable Long stepBudget;

    @Option(names = "--no-certificate", description = "Print only the verdict, without its explanation.")
    private boolean noCertificate;

    @Option(names = "--html", paramLabel = "OUT", description = "Write an HTML report.")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path html;

    @Option(
            names = "--svg",
            paramLabel = "OUT",
            description = "Write an SVG chart of the operations that together violate the model.")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path svg;

    @Option(names = "--json", paramLabel = "OUT", description = "Write the verdict and its explanation as JSON.")
    @FileUse(Role.WRITES_FILE)
    private @Nullable Path json;

    @Override
    public Integer call() {
        try {
            if (TransactionCheck.NAMES.contains(modelName)) {
                return transactions().exitCode;
            }
            ModelOptions options = options();
            Object first = initial == null ? null : EdnParser.parseOne("--initial", initial);
            Model<?> model = first != null && UNKNOWN.equals(first)
                    ? Models.ofUnknownFirst(modelName, options)
                    : Models.named(modelName, first, options);
            if (level != null) {
                return registers(level, model, first, options).exitCode;
            }
            Map<String, Engine> engines = CheckEngines.named(engineName);
            Preconditions.checkArgument(
                    stepBudget == null || stepBudget > 0, "--budget must be at least 1, not %s", stepBudget);
            Preconditions.checkArgument(jobs > 0, "--jobs must be at least 1, not %s", jobs);
            Preconditions.checkArgument(
                    !writesReport() || files.size() == 1,
                    "--html, --svg and --json require a single file, not %s",
                    files.size());
            ReadOptions reading = input.options();
            Boolean isKeyed = model.keyed() ? Boolean.TRUE : independent;
            return all((file, name) -> {
                        try (CheckProgress progress = new CheckProgress(name, err())) {
                            return check(
                                    name,
                                    HistoryInput.read(file, reading, isKeyed, first),
                                    model,
                                    options,
                                    engines,
                                    progress);
                        }
                    })
                    .exitCode;
        } catch (IllegalArgumentException | UsageException e) {
            return refuse(String.valueOf(e.getMessage())).exitCode;
        }
    }

    private End transactions() {
        if (svg != null || (writesReport() && files.size() > 1)) {
            throw new IllegalArgumentException("transaction models support only --html and --json, with a single file");
        }
        if (initial != null || stepBudget != null || failedCas != null || nilRead != null) {
            throw new IllegalArgumentException(
                    "--initial, --budget, --failed-cas and --nil-read do not apply to " + modelName);
        }
        TransactionCheck check = new TransactionCheck(modelName, level, workload.options(), input.options());
        return all((file, name) -> {
            TransactionReport report;
            try (CheckProgress progress = new CheckProgress(name, err())) {
                report = check.check(file, progress);
            }
            TransactionCheck.print(prefix(name), report, !noCertificate, out());
            write(html, () -> report.html(name));
            write(json, report::json);
            return End.of(report.decision());
        });
    }

    /** Checks plain registers for a level weaker than linearizability. */
    private End registers(String levelName, Model<?> model, @Nullable Object first, ModelOptions options) {
        if (!modelName.equals("register") || !RegisterLevel.NAMES.contains(levelName) || writesReport()) {
            throw new IllegalArgumentException("--level supports list-append, rw-register, and register with "
                    + String.join(" or ", RegisterLevel.NAMES) + " (without --html, --svg or --json), not " + modelName
                    + " " + levelName);
        }
        record Output(Decision decision, String text) {}
        ReadOptions reading = input.options().keepingSessions();
        return all((file, name) -> {
            Recording recording = HistoryInput.read(file, reading, independent, first);
            History history = recording.history();
            if (history.operations().isEmpty()) {
                return refuse(name + NOTHING);
            }
            Output output = during(
                    name,
                    "checking " + levelName,
                    () -> NilReads.check(
                            model,
                            history,
                            each -> {
                                boolean nilIsRead = options.nilRead() == NilRead.ABSENT || !each.equals(model);
                                StringWriter text = new StringWriter();
                                Decision decision = new RegisterLevel(levelName, first, nilIsRead)
                                        .check(prefix(name), history, !noCertificate, new PrintWriter(text));
                                return new Output(decision, text.toString());
                            },
                            each -> each.decision == Decision.HOLDS
                                    ? Answer.LINEARIZABLE
                                    : each.decision == Decision.BROKEN ? Answer.NOT_LINEARIZABLE : Answer.UNKNOWN));
            output.text.lines().forEach(out()::println);
            if (output.decision == Decision.HOLDS) {
                FunctionCoverage.withoutSuccess(history).forEach(gap -> out().println("not checked: " + gap));
            }
            recording.remarks().forEach(out()::println);
            return End.of(output.decision);
        });
    }

    private ModelOptions options() {
        ModelOptions own = Models.options(modelName);
        if (failedCas != null && !Models.swaps(modelName)) {
            throw new IllegalArgumentException("--failed-cas: model '" + modelName + "' has no compare-and-set");
        }
        if (nilRead != null && !Models.readsNil(modelName)) {
            throw new IllegalArgumentException("--nil-read: model '" + modelName + "' has no ambiguous nil reads");
        }
        return new ModelOptions(
                failedCas == null ? own.failedCas() : failedCas, nilRead == null ? own.nilRead() : nilRead);
    }

    /**
     * Returns the search limits. The limits ask the engine for a linearization only if an HTML or JSON report is
     * requested, because no other output shows one.
     */
    private Limits limits(List<Partition> partitions) {
        int longest = partitions.stream()
                .mapToInt(partition -> partition.operations().size())
                .max()
                .orElse(0);
        long usual = Math.max(STEPS_MIN, STEPS_EACH * longest);
        Limits limits = Limits.steps(stepBudget == null ? usual : stepBudget);
        return html == null && json == null ? limits : limits.withOrder();
    }

    private boolean writesReport() {
        return html != null || svg != null || json != null;
    }

    private void report(String name, Model<?> model, Recording recording, Verdict verdict) {
        if (!writesReport() && (noCertificate || verdict.answer() != Answer.NOT_LINEARIZABLE)) {
            return;
        }
        Report report = Report.of(name, modelName, model, recording, verdict);
        String text = noCertificate ? "" : during(name, "explaining", report::text);
        if (!text.isEmpty()) {
            out().println();
            out().println(text.stripTrailing());
        }
        write(html, () -> during(name, "explaining", report::html));
        write(svg, report::svg);
        write(json, () -> during(name, "explaining", report::json));
    }

    /** Shows a progress line while work that prints nothing is running. */
    private <T> T during(String name, String stage, Supplier<T> work) {
        try (CheckProgress progress = new CheckProgress(name, err())) {
            progress.enter(stage);
            return work.get();
        }
    }

    private static void write(@Nullable Path out, Supplier<String> content) {
        if (out == null) {
            return;
        }
        try {
            Files.writeString(out, content.get());
        } catch (IOException e) {
            throw new UsageException(out + ": cannot be written: " + FileErrors.reason(e));
        }
    }

    /** Checks all files and returns the most severe result. */
    private End all(FileCheck check) {
        return files.stream()
                .map(file -> guarded(file, check))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns the start of a verdict, which names the history if there are several. */
    private String prefix(String name) {
        return files.size() == 1 ? "" : name + ": ";
    }

    /** The check of one file. */
    private interface FileCheck {
        End check(String file, String name) throws IOException;
    }

    /** The verdicts under one model, which has its initial states and one meaning of a nil read. */
    private record Checked(Model<?> model, List<Partition> partitions, EngineVerdicts verdicts) {}

    private End check(
            String name,
            Recording recording,
            Model<?> given,
            ModelOptions options,
            Map<String, Engine> engines,
            CheckProgress progress) {
        History history = recording.history();
        if (history.operations().isEmpty()) {
            return refuse(name + NOTHING);
        }
        Checked checked = NilReads.check(
                given,
                history,
                each -> {
                    Model<?> model = withInitialState(each, history);
                    List<Partition> partitions = model.partitions(history);
                    return new Checked(model, partitions, verdicts(partitions, engines, progress));
                },
                each -> each.verdicts.verdict().answer());
        progress.close();
        String disagreement = checked.verdicts.disagreement();
        if (disagreement != null) {
            return refuse(name + ": engines disagree, so one of them is wrong: " + disagreement);
        }
        Verdict verdict = checked.verdicts.verdict().about(history, checked.partitions);
        print(name, history, verdict, checked.verdicts, options);
        if (verdict.isLinearizable()) {
            FunctionCoverage.gapsOf(checked.partitions).forEach((gap, isOpen) -> {
                if (isOpen) {
                    out().printf("not checked: %s%n", gap);
                }
            });
        }
        recording.remarks().forEach(out()::println);
        return explain(name, checked.model, recording, verdict, End.of(verdict.answer()));
    }

    private Model<?> withInitialState(Model<?> model, History history) {
        return model instanceof AnyFirst<?> any
                ? InitialStateChooser.chosen(any, history, limits(any.partitions(history)))
                : model;
    }

    /** Runs a check, and turns input errors into one-line messages. */
    private End guarded(String file, FileCheck check) {
        String name = HistoryInput.name(file);
        try {
            return check.check(file, name);
        } catch (NoSuchFileException e) {
            return refuse(name + ": no such file");
        } catch (AccessDeniedException e) {
            return refuse(name + ": access denied");
        } catch (IOException e) {
            return refuse(name + ": " + FileErrors.reason(e));
        } catch (EdnException e) {
            return refuse(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            return refuse(name + ": " + e.getMessage());
        } catch (OutOfMemoryError e) {
            return refuse(tooMuch(name));
        }
    }

    /** Returns the message for a history that does not fit into the heap. */
    static String tooMuch(String name) {
        return name + ": the history does not fit into a heap of "
                + (Runtime.getRuntime().maxMemory() >> 20) + " MB; set JAVA_TOOL_OPTIONS=-Xmx8g for a larger one";
    }

    /**
     * Prints the explanation. The verdict has already been printed, and remains valid if the explanation runs out of
     * memory.
     */
    private End explain(String name, Model<?> model, Recording recording, Verdict verdict, End end) {
        try {
            report(name, model, recording, verdict);
            return end;
        } catch (OutOfMemoryError e) {
            End refused = refuse(tooMuch(name) + "; the verdict is valid, but its explanation is missing");
            return writesReport() ? refused : end;
        }
    }

    /**
     * Runs the engines. If several engines are selected, any engine that does not support the history is reported and
     * skipped.
     */
    private EngineVerdicts verdicts(List<Partition> partitions, Map<String, Engine> engines, CheckProgress progress) {
        if (engines.size() > 1) { // otherwise every engine would seem not to support a malformed history
            LinearizabilityChecker.refuseMalformed(partitions);
        }
        Limits limits = limits(partitions);
        EngineVerdicts verdicts = new EngineVerdicts();
        for (Map.Entry<String, Engine> each : engines.entrySet()) {
            String name = each.getKey();
            try {
                Engine counted = progress.counted(name, each.getValue(), partitions.size());
                verdicts.add(name, LinearizabilityChecker.check(counted, partitions, limits, jobs));
            } catch (IllegalArgumentException e) {
                if (engines.size() == 1) {
                    throw e;
                }
                out().println("engine " + name + ": " + e.getMessage());
            }
        }
        if (verdicts.isEmpty()) {
            throw new IllegalArgumentException("no engine supports this history");
        }
        return verdicts;
    }

    private End refuse(String cause) {
        err().println(cause);
        return End.REFUSED;
    }

    /** Prints the verdict. The lines of a pass are formatted, because the JVM needs about 10 ms to link each concatenation. */
    private void print(String name, History history, Verdict verdict, EngineVerdicts verdicts, ModelOptions options) {
        String key = verdict.key() == null ? "" : ", key " + EdnWriter.excerpt(verdict.key());
        String headline = switch (verdict.answer()) {
            case LINEARIZABLE -> "linearizable";
            case NOT_LINEARIZABLE ->
                "not linearizable" + key + ": no order explains "
                        + completion(history, verdict.event().orElseThrow());
            case UNKNOWN ->
                "unknown" + key + ": "
                        + (verdict.isVacuous()
                                ? verdict.reason() + ", so there is nothing to check"
                                : wellUpTo(verdict));
        };
        out().printf("%s%s%n", prefix(name), headline);
        verdicts.byEngine().forEach((engine, each) -> {
            boolean missing = each.answer() == Answer.UNKNOWN && verdict.answer() != Answer.UNKNOWN;
            out().printf(
                            "engine %s, operations %s, partitions %s, steps %s%s%n",
                            engine,
                            each.operations(),
                            each.objects().size(),
                            each.steps(),
                            missing ? ", unknown: " + wellUpTo(each) : "");
        });
        out().printf("model %s%s%n", modelName, inWords(options));
        out().println(verdict.outcomes().orElseThrow().text("operation"));
    }

    private static String wellUpTo(Verdict verdict) {
        return verdict.reason() + "; all completions before event "
                + verdict.event().orElseThrow() + " have an order";
    }

    /** Describes the options that apply to the model. */
    private String inWords(ModelOptions options) {
        String swap = options.failedCas() == FailedCas.IGNORE
                ? ", a failed cas did not happen"
                : ", a failed cas found another value";
        String nil = switch (options.nilRead()) {
            case UNKNOWN -> ", a nil read is ignored";
            case ABSENT -> ", a nil read found nothing";
            case UNSTATED -> "";
        };
        return (Models.swaps(modelName) ? swap : "").concat(Models.readsNil(modelName) ? nil : "");
    }

    /** Describes the operation that completes at the given event. */
    private static String completion(History history, int event) {
        for (Operation operation : history.operations()) {
            Moment completed = operation.completed();
            if (completed != null && completed.event() == event) {
                String asked = operation.input() == null ? "" : " " + EdnWriter.excerpt(operation.input());
                String how = operation.ok() ? " with " + EdnWriter.excerpt(operation.output()) : ", which failed";
                return "event " + event + ", where process " + operation.client() + " completes :"
                        + operation.function() + asked + how;
            }
        }
        throw new AssertionError("no completion at event " + event);
    }
}
