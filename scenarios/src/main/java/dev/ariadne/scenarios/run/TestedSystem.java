package dev.ariadne.scenarios.run;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.etcd.Etcd;
import dev.ariadne.scenarios.etcd.EtcdRun;
import dev.ariadne.scenarios.node.NodeRun;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionRun;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.steps.StepRun;
import dev.ariadne.scenarios.steps.StepScenario;
import dev.ariadne.scenarios.zookeeper.Release;
import dev.ariadne.scenarios.zookeeper.ZooKeeper;
import dev.ariadne.scenarios.zookeeper.ZooKeeperRun;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The systems that the command line can test. The commands {@code fuzz}, {@code replay} and {@code prove} reach a system only through
 * this type. Its methods throw {@link IllegalArgumentException} with a one-line reason if a scenario, an option or a plan is invalid.
 */
@Internal
public enum TestedSystem {
    /** The key-value store, driven by events. */
    STORE,
    /** The production node of the store, on machines. */
    NODE,
    /** The production node of the store, or a service on {@code Replica}, under load and in the hands of an operator. */
    PRODUCTION,
    ZOOKEEPER,
    /** The etcd that is installed on this computer. */
    ETCD,

    /** The key-value store or a {@code Replica}, under the step scheduler. */
    STEPS;

    /**
     * Returns the system that a scenario tests. An unknown name selects the store, because the store's plans may have
     * any scenario name.
     */
    public static TestedSystem of(String scenario) {
        return switch (scenario) {
            case StepScenario.STORE_NAME, StepScenario.REPLICA_NAME -> STEPS;
            case NodeScenario.NAME -> NODE;
            case ProductionScenario.STORE_NAME, ProductionScenario.REPLICA_NAME -> PRODUCTION;
            case ZooKeeper.NAME -> ZOOKEEPER;
            case Etcd.NAME, Etcd.SERIALIZABLE_NAME -> ETCD;
            default -> STORE;
        };
    }

    /**
     * Returns a scenario's plans, without downloading anything.
     *
     * @param version the system's version, or null for the default
     * @param known texts of the violations that the runs ignore
     */
    public PlanSource scenario(String name, @Nullable String version, List<String> known) {
        if (this != ZOOKEEPER) {
            String remedy = this == ETCD ? "; the PATH selects etcd" : "";
            checkArgument(version == null, "--version applies only to the scenario zookeeper%s", remedy);
            checkArgument(known.isEmpty(), "--known applies only to the scenario zookeeper");
        }
        return switch (this) {
            case STORE -> storeScenario(name);
            case STEPS -> StepScenario.named(name);
            case NODE -> new NodeScenario();
            case PRODUCTION -> new ProductionScenario(name);
            case ZOOKEEPER -> new ZooKeeper(version == null ? ZooKeeper.USUAL_VERSION : version, known);
            case ETCD -> new Etcd(name.equals(Etcd.SERIALIZABLE_NAME));
        };
    }

    private static Scenario storeScenario(String name) {
        try {
            return Scenario.named(name);
        } catch (IllegalArgumentException unknown) {
            String others = String.join(
                    ", ",
                    NodeScenario.NAME,
                    ProductionScenario.STORE_NAME,
                    ProductionScenario.REPLICA_NAME,
                    ZooKeeper.NAME,
                    Etcd.NAME,
                    Etcd.SERIALIZABLE_NAME,
                    StepScenario.STORE_NAME,
                    StepScenario.REPLICA_NAME);
            throw new IllegalArgumentException(unknown.getMessage() + ", " + others, unknown);
        }
    }

    /** Downloads the libraries that the plan needs, unless they are cached, and checks that its programs are installed. */
    public void prepare(Plan plan) throws IOException {
        String version = plan.knobs().get("version");
        if (this == ZOOKEEPER && version != null) {
            Release.of(version);
        } else if (this == ETCD) {
            Optional<String> problem = Etcd.whyUnavailable();
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
        }
    }

    /**
     * Runs a plan, and records its events in an unused trace. Several threads may call this method at once.
     *
     * @param until the simulated time at which the run is abandoned with a violation
     */
    FinishedRun run(Plan plan, Trace trace, long until) {
        return switch (this) {
            case STORE -> StoreRun.of(plan, trace, until);
            case STEPS -> FinishedRun.of(StepRun.of(plan, trace));
            case NODE -> FinishedRun.of(plan, NodeRun.of(plan, trace, until));
            case PRODUCTION -> FinishedRun.of(plan, ProductionRun.of(plan, trace, until));
            case ZOOKEEPER -> FinishedRun.of(plan, ZooKeeperRun.of(plan, trace, until), ZooKeeperRun::knownViolations);
            case ETCD -> FinishedRun.of(plan, EtcdRun.of(plan, trace, until));
        };
    }
}
