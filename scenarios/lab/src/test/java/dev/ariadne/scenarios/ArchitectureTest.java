package dev.ariadne.scenarios;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/** Checks the allowed dependencies between modules and packages, and the APIs that simulated code must not use. */
@ArchTag("live")
@AnalyzeClasses(
        packages = "dev.ariadne",
        importOptions = {DoNotIncludeTests.class, OwnMainClasses.class})
class ArchitectureTest {
    /** The packages of each module. A package may depend only on those listed before it. */
    private static final List<List<String>> LAYERS = List.of(
            List.of(
                    "raft.membership",
                    "raft.log",
                    "raft.core",
                    "raft.codec",
                    "raft.storage",
                    "raft.node",
                    "raft.host",
                    "raft.wiring",
                    "raft.replica"),
            List.of(
                    "kvstore.command",
                    "kvstore.machine",
                    "kvstore.server",
                    "kvstore.client",
                    "kvstore.internal.metrics",
                    "kvstore.internal.http",
                    "kvstore.host",
                    "kvstore.cli"),
            List.of("host"),
            List.of(
                    "sim.library",
                    "sim.hook",
                    "sim.hook.classes",
                    "sim.hook.thread",
                    "sim.hook.process",
                    "sim.hook.file",
                    "sim.hook.net",
                    "sim.hook.memory",
                    "sim.hook.management",
                    "sim.hook.host",
                    "sim.option",
                    "sim.cache",
                    "sim.agent",
                    "sim.agent.rules",
                    "sim.agent.bytecode",
                    "sim.agent.rewrite",
                    "sim.agent.probe",
                    "sim.agent.install"),
            List.of(
                    "sim.text",
                    "sim.world",
                    "sim.network",
                    "sim.disk",
                    "sim.process",
                    "sim.file",
                    "sim.stack",
                    "sim.race",
                    "sim.schedule",
                    "sim.observe",
                    "sim.loop",
                    "sim.thread",
                    "sim.socket",
                    "sim.loading",
                    "sim.machine"),
            List.of(
                    "sim.check",
                    "sim.nemesis",
                    "sim.effects",
                    "sim.effects.rows",
                    "sim.effects.compare",
                    "sim.effects.learn",
                    "sim.workload.load",
                    "sim.workload.checks",
                    "sim.workload.http",
                    "sim.workload",
                    "sim.harness",
                    "sim.stub"),
            List.of(
                    "sim.debug",
                    "sim.engine.search",
                    "sim.engine.cause",
                    "sim.story",
                    "sim.engine.settings",
                    "sim.engine.run",
                    "sim.engine.finding",
                    "sim.engine.search.source",
                    "sim.engine.report",
                    "sim.engine.shrink",
                    "sim.debug.replay",
                    "sim.engine.diagnosis",
                    "sim.engine.batch",
                    "sim.engine.replay"),
            List.of(
                    "sim.junit.launch",
                    "sim.junit",
                    "sim.suite.summary",
                    "sim.suite.advice",
                    "sim.suite.requests",
                    "sim.suite.run",
                    "sim.suite.verdict",
                    "sim.suite.mode",
                    "sim.suite"),
            List.of(
                    "sim.linux.host",
                    "sim.linux.tracer",
                    "sim.linux.abi",
                    "sim.linux.time",
                    "sim.linux.file",
                    "sim.linux.net",
                    "sim.linux.process",
                    "sim.linux.call",
                    "sim.linux",
                    "sim.linux.server",
                    "sim.lockstep"),
            List.of(
                    "checker.edn",
                    "checker.history",
                    "checker.model",
                    "checker.search",
                    "checker.knossos",
                    "checker.report",
                    "checker.transaction.history",
                    "checker.transaction.graph",
                    "checker.transaction.model",
                    "checker.transaction.order",
                    "checker.transaction.register",
                    "checker.transaction.list",
                    "checker.transaction.isolation",
                    "checker.transaction.workload",
                    "checker.transaction.report",
                    "checker.elle"),
            List.of(
                    "scenarios.cluster",
                    "scenarios.workload",
                    "scenarios.oracle",
                    "scenarios.catalog",
                    "scenarios.steps",
                    "scenarios.guest",
                    "scenarios.embedded",
                    "scenarios.machines",
                    "scenarios.machines.store",
                    "scenarios.zookeeper",
                    "scenarios.etcd",
                    "scenarios.node",
                    "scenarios.production",
                    "scenarios.live",
                    "scenarios.run",
                    "scenarios.cli.support",
                    "scenarios.cli.check",
                    "scenarios.cli.fuzz",
                    "scenarios.cli"),
            List.of(
                    "scenarios.lab.determinism",
                    "scenarios.lab.corpus",
                    "scenarios.lab.planted",
                    "scenarios.lab.campaign",
                    "scenarios.lab.bench",
                    "scenarios.lab"));

    /** Matches the class {@code Batch}, which has the package of the test API but belongs to the engine. */
    private static final DescribedPredicate<JavaClass> BATCH =
            describe("are Batch", type -> type.getName().matches("dev\\.ariadne\\.sim\\.harness\\.Batch(\\$.*)?"));

    private static final String KNOSSOS = "dev.ariadne.checker.knossos";

    /** The packages that use real threads, sockets, disks or a terminal. */
    private static final String[] REAL_WORLD = {
        "dev.ariadne.raft.host..",
        "dev.ariadne.raft.wiring..",
        "dev.ariadne.raft.replica..",
        "dev.ariadne.kvstore.host..",
        "dev.ariadne.kvstore.internal..",
        "dev.ariadne.kvstore.cli..",
        "dev.ariadne.sim.library..",
        "dev.ariadne.sim.hook..",
        "dev.ariadne.sim.option..",
        "dev.ariadne.sim.cache..",
        "dev.ariadne.sim.agent..",
        "dev.ariadne.sim.race..",
        "dev.ariadne.sim.loop..",
        "dev.ariadne.sim.thread..",
        "dev.ariadne.sim.socket..",
        "dev.ariadne.sim.loading..",
        "dev.ariadne.sim.machine..",
        "dev.ariadne.sim.debug..",
        "dev.ariadne.sim.effects..",
        "dev.ariadne.sim.workload..",
        "dev.ariadne.sim.stub..",
        "dev.ariadne.sim.engine.settings..",
        "dev.ariadne.sim.engine.run..",
        "dev.ariadne.sim.engine.finding..",
        "dev.ariadne.sim.engine.search.source..",
        "dev.ariadne.sim.engine.report..",
        "dev.ariadne.sim.engine.shrink..",
        "dev.ariadne.sim.engine.diagnosis..",
        "dev.ariadne.sim.engine.batch..",
        "dev.ariadne.sim.engine.replay..",
        "dev.ariadne.sim.junit..",
        "dev.ariadne.sim.suite.summary..",
        "dev.ariadne.sim.suite.advice..",
        "dev.ariadne.sim.suite..",
        "dev.ariadne.sim.lockstep..",
        "dev.ariadne.sim.linux..",
        "dev.ariadne.scenarios.machines..",
        "dev.ariadne.scenarios.node..",
        "dev.ariadne.scenarios.production..",
        "dev.ariadne.scenarios.live..",
        "dev.ariadne.scenarios.run..",
        "dev.ariadne.scenarios.cli..",
        "dev.ariadne.scenarios.lab.."
    };

    @ArchTest
    static final ArchRule no_package_is_part_of_a_cycle =
            slices().assignedFrom(packages()).should().beFreeOfCycles();

    /** A class from the cache lacks every side effect of its rewriting that has bypassed the journal. */
    @ArchTest
    static final ArchRule rewriting_changes_the_state_of_the_jvm_only_through_the_journal = noClasses()
            .that()
            .haveNameNotMatching(
                    "dev.ariadne.sim.agent.(\\w+.)?((Recording)?Journal|CodeSite|Transformer|JdkRequirements|Rules)")
            .should()
            .accessTargetWhere(
                    describe(
                            "the target assigns sites or slots, or records matched rules",
                            access -> access.getTarget()
                                    .getFullName()
                                    .matches(
                                            "dev.ariadne.sim.agent.(CodeSite.(of|subject)\\(.+\\)|rewrite.StaticSlots.slot\\(.*|rules.Rules.matched)")));

    /** Assigns one slice to each package. The Clojure port is a single slice, because Clojure compiles the types of a namespace into a subpackage. */
    private static SliceAssignment packages() {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                String name = type.getPackageName();
                return BATCH.test(type)
                        ? SliceIdentifier.ignore()
                        : SliceIdentifier.of(name.startsWith(KNOSSOS) ? KNOSSOS : name);
            }

            @Override
            public String getDescription() {
                return "packages, with the Clojure port as one package";
            }
        };
    }

    @ArchTest
    static void packages_depend_only_on_earlier_packages(JavaClasses all) {
        for (List<String> module : LAYERS) {
            for (int i = 0; i < module.size(); i++) {
                List<String> after = new ArrayList<>();
                for (String later : module.subList(i + 1, module.size())) {
                    after.add(pattern(later));
                }
                if (!after.isEmpty()) {
                    noClasses()
                            .that()
                            .resideInAPackage(pattern(module.get(i)))
                            .and(not(BATCH))
                            .should()
                            .dependOnClassesThat()
                            .resideInAnyPackage(after.toArray(String[]::new))
                            .allowEmptyShould(true)
                            .check(all);
                }
            }
        }
    }

    @ArchTest
    static final ArchRule every_package_is_listed = classes()
            .that()
            .areNotMemberClasses()
            .and()
            .haveNameNotMatching("dev\\.ariadne\\.(raft|sim|checker)\\.(Internal|package-info)")
            .should()
            .resideInAnyPackage(LAYERS.stream()
                    .flatMap(List::stream)
                    .map(ArchitectureTest::pattern)
                    .toArray(String[]::new));

    /** Returns the pattern of a listed package. Only the Clojure port includes its subpackages. */
    private static String pattern(String listed) {
        String name = "dev.ariadne." + listed;
        return name.equals(KNOSSOS) ? name + ".." : name;
    }

    @ArchTest
    static final ArchRule settings_do_not_depend_on_rendering = noClasses()
            .that()
            .resideInAPackage("dev.ariadne.sim.engine.settings..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.ariadne.sim.story..");

    @ArchTest
    static final ArchRule the_name_of_an_events_kind_is_only_displayed = noClasses()
            .that()
            .haveNameNotMatching("dev\\.ariadne\\.sim\\.(world\\..*|debug\\.EventStop"
                    + "|story\\.(Sentences|MachineLogs|ProgramTimeline|TimelineEntry\\$OfEvent))")
            .should()
            .accessTargetWhere(describe(
                    "the target is Event.kind()",
                    access -> access.getTarget().getFullName().equals("dev.ariadne.sim.world.Event.kind()")));

    @ArchTest
    static final ArchRule the_simulator_prints_only_through_the_console_that_masks_secrets = noneOfTheSimulatorExcept(
                    "text.Console",
                    "engine.run.Runner",
                    "agent..*|hook..*", // these packages lie below the console
                    "machine.Services|kafka.(BrokerMain|TopicReader)", // these classes print on a machine
                    "suite.verdict.PlainJvmMain|linux.process.SyscallLog")
            .accessTargetWhere(targetMatches("java.lang.System.(out|err)|java.io.FileDescriptor.(out|err)"
                    + "|.*[.]printStackTrace[(][)]|java.lang.System.(console|getLogger)[(].*"));

    @ArchTest
    static final ArchRule the_simulator_writes_only_through_the_classes_that_mask_secrets = noneOfTheSimulatorExcept(
                    "engine.run.(OutputFolder|TraceFile)|suite.summary.JvmResults|text.Console",
                    // These classes write code, caches, or the input of another process.
                    "agent..*|hook..*|cache..*|linux.host.NativeCache|kafka.TopicReader|(postgres|redis).fallback..*",
                    "engine.run.ChildJvm|suite.verdict.PlainJvm(Main)?")
            .accessTargetWhere(targetMatches("java.nio.file.Files.(write|newOutputStream|newBufferedWriter).*"
                    + "|java.io.(FileOutputStream|FileWriter).<init>.*"
                    + "|java.io.Print(Stream|Writer).<init>[(]java.(lang.String|io.File).*"));

    /** Each of these classes writes data that must stay intact, and masks any free text in that data. */
    @ArchTest
    static final ArchRule only_known_classes_write_a_file_that_is_not_masked = noneOfTheSimulatorExcept(
                    "engine.run.OutputFolder|engine.finding.AcceptedFile|suite.run.(Examination|TestOrder)",
                    "engine.batch.(TestCache|ProgressFile|ResultsFile|SeedBatch|ShardResult)")
            .accessTargetWhere(targetMatches(".*[.]OutputFolder.write(Atomically)?[(]java.nio.file.Path.*"));

    /** A mask depends on the environment, so it must not reach a run or its plan. */
    @ArchTest
    static final ArchRule runs_do_not_use_masked_text = noClasses()
            .that()
            .haveNameMatching(
                    "dev.ariadne.(sim.(world|network|disk|process|file|stack|race|schedule|observe|thread|socket"
                            + "|machine|check|nemesis|effects|workload|stub|linux)"
                            + "|scenarios.(cluster|workload|oracle|steps|machines|node|production))\\b.*")
            .should()
            .accessTargetWhere(targetMatches("dev.ariadne.sim.text.(Secrets.(mask|is)|Abbreviation.(?!unmasked)"
                    + "|Lines.(wrap|timed)|SqlText.shorten).*"));

    /** @param exceptions patterns for the names of classes below the package of the simulator */
    private static ClassesShould noneOfTheSimulatorExcept(String... exceptions) {
        return noClasses()
                .that()
                .resideInAPackage("dev.ariadne.sim..")
                .and()
                .haveNameNotMatching("dev.ariadne.sim.(" + String.join("|", exceptions) + ")([$].*)?")
                .should();
    }

    private static DescribedPredicate<JavaAccess<?>> targetMatches(String pattern) {
        return describe(
                "the target matches " + pattern,
                access -> access.getTarget().getFullName().matches(pattern));
    }

    @ArchTest
    static final ArchRule disk_does_not_depend_on_network = noClasses()
            .that()
            .resideInAPackage("dev.ariadne.sim.disk..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.ariadne.sim.network..");

    @ArchTest
    static final ArchRule only_the_tour_of_the_command_line_depends_on_junit = noClasses()
            .that()
            .resideInAPackage("dev.ariadne.scenarios..")
            .and()
            .haveNameNotMatching("dev\\.ariadne\\.scenarios\\.cli\\.TourRunner.*")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.junit..", "org.opentest4j..");

    @ArchTest
    static final ArchRule only_the_http_server_and_three_classes_of_the_scenarios_use_netty = noClasses()
            .that()
            .resideOutsideOfPackages("dev.ariadne.kvstore.host..", "dev.ariadne.kvstore.internal.http..")
            .and()
            .haveNameNotMatching("dev\\.ariadne\\.scenarios\\..*\\.(LoadGenerator|HttpMessage|Certificates)\\b.*")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..");

    @ArchTest
    static final ArchRule only_host_packages_use_logging_and_metrics = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "dev.ariadne.kvstore.host..", "dev.ariadne.kvstore.internal.metrics..", "dev.ariadne.raft.host..")
            .and()
            // These hooks handle the loggers of machines.
            .haveNameNotMatching(
                    "dev\\.ariadne\\.sim\\.hook\\.\\w+\\.(FirstValues.*|StaticHooks|RuntimeBeans\\$Logging)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.slf4j..", "io.prometheus..", "java.util.logging..");

    @ArchTest
    static void libraries_do_not_depend_on_each_other(JavaClasses all) {
        for (String library : List.of("raft", "sim", "checker")) {
            noClasses()
                    .that()
                    .resideInAPackage("dev.ariadne." + library + "..")
                    .should()
                    .dependOnClassesThat(resideInAPackage("dev.ariadne..")
                            .and(not(resideInAnyPackage("dev.ariadne." + library + "..", "dev.ariadne.host"))))
                    .check(all);
        }
    }

    @ArchTest
    static final ArchRule the_store_depends_only_on_raft = noClasses()
            .that()
            .resideInAPackage("dev.ariadne.kvstore..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.ariadne.sim..", "dev.ariadne.checker..", "dev.ariadne.scenarios..");

    @ArchTest
    static final ArchRule the_raft_core_uses_no_io_or_concurrency = noClasses()
            .that()
            .resideInAnyPackage("dev.ariadne.raft.membership..", "dev.ariadne.raft.log..", "dev.ariadne.raft.core..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "java.io..", "java.net..", "java.nio.channels..", "java.nio.file..", "java.util.concurrent..");

    @ArchTest
    static void public_signatures_are_free_of_guava(JavaClasses all) {
        DescribedPredicate<JavaClass> guava = resideInAPackage("com.google.common..");
        noMethods().that().arePublic().should().haveRawReturnType(guava).check(all);
        noMethods()
                .that()
                .arePublic()
                .should()
                .haveRawParameterTypes(anyElementThat(guava).as("any of Guava"))
                .check(all);
    }

    @ArchTest
    static void simulated_code_uses_no_real_clock_randomness_or_threads(JavaClasses all) {
        noSimulatedExceptBlockingFiles()
                .callMethodWhere(target(nameMatching("currentTimeMillis|nanoTime|identityHashCode|getenv"))
                        .and(target(owner(describe("System", (JavaClass c) -> c.isEquivalentTo(System.class))))))
                .check(all);
        noSimulatedExceptBlockingFiles()
                .dependOnClassesThat()
                .belongToAnyOf(Random.class, ThreadLocalRandom.class, UUID.class, Thread.class)
                .check(all);
        noSimulatedExceptBlockingFiles()
                .dependOnClassesThat(resideInAnyPackage("java.time..", "java.util.concurrent..", "java.security..")
                        .and(describe(
                                "is neither Duration nor Callable",
                                (JavaClass c) ->
                                        !c.isEquivalentTo(Duration.class) && !c.isEquivalentTo(Callable.class))))
                .check(all);
        noSimulated().callMethod(Math.class, "random").check(all);
    }

    @ArchTest
    static void simulated_code_iterates_in_a_specified_order(JavaClasses all) {
        noSimulated()
                .callConstructorWhere(target(owner(describe(
                        "HashMap, HashSet or IdentityHashMap",
                        (JavaClass c) -> c.isEquivalentTo(HashMap.class)
                                || c.isEquivalentTo(HashSet.class)
                                || c.isEquivalentTo(IdentityHashMap.class)
                                || c.isEquivalentTo(WeakHashMap.class)))))
                .check(all);
        noSimulated()
                .callMethodWhere(target(nameMatching("of|copyOf|ofEntries"))
                        .and(target(owner(describe(
                                "Set or Map",
                                (JavaClass c) -> c.isEquivalentTo(Set.class) || c.isEquivalentTo(Map.class))))))
                .check(all);
        noSimulated()
                .callMethodWhere(target(
                        nameMatching("toSet|toUnmodifiableSet|toMap|toUnmodifiableMap|groupingBy|parallelStream")))
                .check(all);
    }

    @ArchTest
    static void static_fields_of_simulated_code_are_final(JavaClasses all) {
        fields().that()
                .areStatic()
                .and()
                .areDeclaredInClassesThat(simulated())
                .should()
                .beFinal()
                .check(all);
    }

    private static DescribedPredicate<JavaClass> simulated() {
        return resideInAPackage("dev.ariadne..")
                .and(not(resideInAnyPackage(REAL_WORLD)))
                .and(not(resideInAPackage("dev.ariadne.checker..")))
                .and(
                        describe(
                                "does not run seeds in parallel",
                                (JavaClass c) -> !c.getName()
                                        .matches(
                                                "dev\\.ariadne\\.sim\\.harness\\.(Batch(\\$.*)?|ParallelRuns(\\$.*)?|FairClock|ParallelTrials)")))
                .and(
                        describe(
                                "is not a check of the threads of machines",
                                (JavaClass c) -> !c.getName()
                                        .matches(
                                                "dev\\.ariadne\\.sim\\.check\\.(DeadThreads|MissingTimeouts|OperationFailures|PeriodicTasks"
                                                        + "|PossibleRetry|ProcessAlarms|ProgramAssertions|RaceCheck|Resources)(\\$.*)?")))
                .and(describe(
                        "does not learn the secrets of the real JVM",
                        (JavaClass c) -> !c.getName().equals("dev.ariadne.sim.text.Secrets")))
                .and(describe(
                        "is not the real disk",
                        (JavaClass c) -> !c.getName().startsWith("dev.ariadne.raft.storage.FileDisk")));
    }

    /**
     * Starts a rule for all simulated code except the classes that implement the JDK's interruptible and asynchronous
     * file APIs. Those classes are exempt because their threads and their clock are simulated on a machine.
     */
    private static ClassesShould noSimulatedExceptBlockingFiles() {
        return noClasses()
                .that(simulated())
                .and()
                .haveNameNotMatching("dev\\.ariadne\\.sim\\.file\\.(ProcessServices|SimWatchService|SimFileChannel"
                        + "|SimAsynchronousFileChannel|SimFileSystemProvider)(\\$.*)?")
                .should();
    }

    private static ClassesShould noSimulated() {
        return noClasses().that(simulated()).should();
    }
}
