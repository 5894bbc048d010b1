package dev.ariadne.sim.suite.requests;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the decisions of a {@link CallChooser} to the process of one run, and collects its results. Only a simulated process can obtain this object,
 * and nothing is replayed without it. The decisions may depend on the real CPU time, so the run records them for its replay.
 */
public final class RequestRun {
    public static final String OUT_OF_TIME = "The time ran out. Raise -Dsim.cpu or -Dsim.time.";

    private static final String KEY = "requests";

    private final CallChooser chooser;
    private final Consumer<Confirmed> listener;
    private final Set<String> endpoints = new TreeSet<>();
    private final List<Call> calls = new ArrayList<>();
    private final SetMultimap<String, String> notCompared = LinkedHashMultimap.create();
    private final Map<CallId, List<Scope>> selected = new LinkedHashMap<>();
    private final List<Conclusion> concluded = new ArrayList<>();
    private final List<Confirmed> confirmed = new ArrayList<>();
    private final Multiset<List<String>> numbers = HashMultiset.create();
    private final Set<String> disturbedTests = new HashSet<>();
    private String test = "";
    private @Nullable CallId inProgress;
    private Scope scope = Scope.ALL;
    private @Nullable Sim sim;
    private Runnable renewLimits = () -> {};
    private boolean isBroken;
    private volatile boolean isOver;

    /**
     * @param selection the decisions up to the confirmation
     * @param hash the hash of the run up to the confirmation
     */
    public record Confirmed(CallId call, Selection selection, Anomaly anomaly, String hash) {
        /** Returns the scope of the exploration that has shown the anomaly. */
        public Scope scope() {
            return Objects.requireNonNull(Iterables.getLast(selection.scopesOf(call)));
        }
    }

    /** @param listener receives each anomaly at once, on a thread of the simulated process */
    public RequestRun(CallChooser chooser, Consumer<Confirmed> listener) {
        this.chooser = chooser;
        this.listener = listener;
    }

    /** Returns nothing on a plain JVM, and in the runs of other modes. */
    public static Optional<RequestRun> current() {
        if (!Agent.isInstalled()) {
            return Optional.empty(); // the application's class loader would load a second copy of the hooks
        }
        Guest thread = Guest.current();
        return Optional.ofNullable(
                thread == null ? null : (RequestRun) thread.statics().get(KEY));
    }

    /**
     * Passes this object to the current process.
     *
     * @param renewal gives the run the time and the events that a new test would get
     */
    public void enter(TestMachine host, Runnable renewal) {
        Guest thread = Objects.requireNonNull(Guest.current());
        SimThread.simulate(() -> {
            sim = host.sim();
            renewLimits = renewal;
            thread.statics().put(KEY, this);
        });
    }

    public void setTest(String key) {
        SimThread.simulate(() -> {
            test = key;
            if (!concluded.isEmpty()) {
                disturbedTests.add(key);
            }
        });
    }

    public void declare(List<String> writeEndpoints) {
        endpoints.addAll(writeEndpoints);
    }

    public CallId nextCallOf(String endpoint) {
        return SimThread.simulate(() -> new CallId(test, numbers.add(List.of(test, endpoint), 1) + 1, endpoint));
    }

    /** Decides whether the rows must be saved before a call. Call it once for each call. */
    public boolean isSelected(CallId call) {
        return SimThread.simulate(() -> {
            // During an exploration, a call can only come from the service itself.
            if (inProgress == null && !isOver && chooser.selects(call)) {
                selected.put(call, new ArrayList<>());
            }
            return selected.containsKey(call);
        });
    }

    public void observe(Call call) {
        SimThread.simulate(() -> {
            endpoints.add(call.id().endpoint());
            calls.add(call);
            if (selected.containsKey(call.id())) {
                chooser.handled(call);
            }
        });
    }

    /** Adds a sentence about data that the experiments of an endpoint do not compare. */
    public void notCompared(String endpoint, String sentence) {
        SimThread.simulate(() -> notCompared.put(endpoint, sentence));
    }

    /** Returns whether a selected call gets a further exploration, which must then end with {@link #conclude}. */
    public boolean begin(CallId call) {
        return SimThread.simulate(() -> {
            if (isOver) {
                return false;
            }
            Optional<Scope> next = chooser.nextScope(
                    call,
                    concluded.stream().filter(each -> each.call().equals(call)).toList());
            if (next.isPresent()) {
                inProgress = call;
                scope = next.get();
                Objects.requireNonNull(selected.get(call)).add(scope);
                disturbedTests.add(test);
            }
            return next.isPresent();
        });
    }

    /** Returns the scope of the current exploration. */
    public Scope scope() {
        return scope;
    }

    /** Returns false if the exploration must stop, because its time has run out. */
    public boolean beginExperiment() {
        return SimThread.simulate(() -> {
            renewLimits.run();
            return !chooser.isSpent();
        });
    }

    /** Records an anomaly immediately, so that it is reported even if the later experiments of its call cannot be completed. */
    public void confirm(CallId call, Anomaly anomaly) {
        SimThread.simulate(() -> {
            String hash = Objects.requireNonNull(sim).world().trace().hashText();
            Confirmed latest = new Confirmed(call, selection(), anomaly, hash);
            confirmed.add(latest);
            listener.accept(latest);
        });
    }

    /** Ends the run after the current exploration, which has broken the service permanently. The remaining tests and calls get a new process. */
    public void markBroken() {
        isBroken = true;
    }

    public boolean isBroken() {
        return isBroken;
    }

    public void conclude(Conclusion conclusion) {
        SimThread.simulate(() -> {
            concluded.add(conclusion);
            inProgress = null;
            renewLimits.run();
            chooser.concluded(conclusion);
            isOver |= isBroken || chooser.isComplete(concluded);
        });
    }

    /** Returns whether the run may end before its tests do. */
    public boolean isOver() {
        return isOver;
    }

    /** Returns the decisions so far. */
    public Selection selection() {
        return new Selection(selected);
    }

    public Set<String> endpoints() {
        return endpoints;
    }

    public List<Call> calls() {
        return calls;
    }

    /** Returns the sentences of {@link #notCompared(String, String)} about an endpoint. */
    public Set<String> gapsOf(String endpoint) {
        return notCompared.get(endpoint);
    }

    public List<Confirmed> confirmed() {
        return List.copyOf(confirmed);
    }

    public List<Conclusion> concluded() {
        return List.copyOf(concluded);
    }

    /** Returns whether a replay has preceded the end of a test. Replays change mocks and state in memory, so they can make the test fail. */
    public boolean mayHaveDisturbed(String testKey) {
        return disturbedTests.contains(testKey);
    }

    /** Returns the call during whose exploration the run has ended. */
    public Optional<CallId> interrupted() {
        return Optional.ofNullable(inProgress);
    }
}
