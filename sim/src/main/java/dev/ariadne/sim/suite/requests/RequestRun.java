package dev.ariadne.sim.suite.requests;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the calls that the process of one run explores, and collects its results. Only a simulated process can obtain this object, and nothing is
 * replayed without it. The budget can end the run, but never changes its course, so each run is a prefix of its replay.
 */
public final class RequestRun {
    private static final String KEY = "requests";

    private final Selection selection;
    private final Predicate<List<Conclusion>> isSpent;
    private final Set<String> endpoints = new TreeSet<>();
    private final List<Call> calls = new ArrayList<>();
    private final Map<CallId, Conclusion> concluded = new LinkedHashMap<>();
    private final List<Confirmed> confirmed = new ArrayList<>();
    private final Multiset<List<String>> numbers = HashMultiset.create();
    private String test = "";
    private @Nullable CallId inProgress;
    private @Nullable Sim sim;
    private Runnable renewLimits = () -> {};
    private volatile boolean isOver;

    /** @param hash the hash of the run up to the confirmation */
    public record Confirmed(CallId call, Anomaly anomaly, String hash) {}

    /** @param isSpent receives the conclusions so far, and returns whether the run must end */
    public RequestRun(Selection selection, Predicate<List<Conclusion>> isSpent) {
        this.selection = selection;
        this.isSpent = isSpent;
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
        test = key;
    }

    public void declare(List<String> writeEndpoints) {
        endpoints.addAll(writeEndpoints);
    }

    public CallId nextCallOf(String endpoint) {
        return SimThread.simulate(() -> new CallId(test, numbers.add(List.of(test, endpoint), 1) + 1, endpoint));
    }

    public boolean isSelected(CallId call) {
        return selection.calls().contains(call);
    }

    public void observe(Call call) {
        endpoints.add(call.id().endpoint());
        calls.add(call);
    }

    public void begin(CallId call) {
        inProgress = call;
    }

    public void beginExperiment() {
        SimThread.simulate(() -> {
            renewLimits.run();
            isOver |= isSpent.test(concluded());
        });
    }

    /** Records an anomaly immediately, so that it is reported even if the later experiments of its call cannot be completed. */
    public void confirm(CallId call, Anomaly anomaly) {
        SimThread.simulate(() -> {
            String hash = Objects.requireNonNull(sim).world().trace().hashText();
            confirmed.add(new Confirmed(call, anomaly, hash));
        });
    }

    public void conclude(Conclusion conclusion) {
        SimThread.simulate(() -> {
            concluded.put(conclusion.call(), conclusion);
            inProgress = null;
            isOver |= concluded.keySet().containsAll(selection.calls());
        });
    }

    /** Returns whether the run may end before its tests do. */
    public boolean isOver() {
        return isOver;
    }

    public Selection selection() {
        return selection;
    }

    public Set<String> endpoints() {
        return endpoints;
    }

    public List<Call> calls() {
        return calls;
    }

    public List<Confirmed> confirmed() {
        return List.copyOf(confirmed);
    }

    public List<Conclusion> concluded() {
        return List.copyOf(concluded.values());
    }

    /** Returns the call during whose exploration the run has ended. */
    public Optional<CallId> interrupted() {
        return Optional.ofNullable(inProgress);
    }
}
