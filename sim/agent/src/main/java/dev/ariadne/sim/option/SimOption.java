package dev.ariadne.sim.option;

import static dev.ariadne.sim.option.SimOption.Scope.BATCH;
import static dev.ariadne.sim.option.SimOption.Scope.DEBUGGING;
import static dev.ariadne.sim.option.SimOption.Scope.EXISTING_TESTS;
import static dev.ariadne.sim.option.SimOption.Scope.INTERNAL;
import static dev.ariadne.sim.option.SimOption.Scope.JVM;
import static dev.ariadne.sim.option.SimOption.Scope.REPLAY;
import static dev.ariadne.sim.option.SimOption.Scope.SCHEDULE;
import static dev.ariadne.sim.option.SimOption.Scope.SIM_TEST;
import static dev.ariadne.sim.option.SimOption.Type.DURATION;
import static dev.ariadne.sim.option.SimOption.Type.FLAG;
import static dev.ariadne.sim.option.SimOption.Type.NUMBER;
import static dev.ariadne.sim.option.SimOption.Type.PATH;
import static dev.ariadne.sim.option.SimOption.Type.TEXT;

import java.util.Locale;
import java.util.Optional;

/** An option of the simulator. Each option is a system property such as {@code sim.keepGoing}, and an environment variable such as {@code SIM_KEEP_GOING}. */
public enum SimOption {
    SEEDS("sim.seeds", TEXT, BATCH, "5000 501..1000", "Chooses the number or the range of seeds."),
    TIME(
            "sim.time",
            DURATION,
            BATCH,
            "10m",
            "Sets a [deadline](reports.md#the-budget) in real time for the search and its reports."),
    CPU(
            "sim.cpu",
            DURATION,
            BATCH,
            "120s 30m",
            "Limits the CPU time that the JVM spends on each `@SimTest` or `@OnMachine` test and its reports, and on the report of a `@SimProperty`. It is also the budget of `hunt`, `reproduce`, `faults` and `requests`, whose default is five minutes."),
    ACCEPT(
            "sim.accept",
            TEXT,
            BATCH,
            "migrate",
            "Accepts the [findings](findings.md#accept-known-findings) of each `@SimTest`. With `-Dsim.all`, it accepts the [findings of the existing tests](existing-tests.md#accept-known-problems) instead. A value selects only [outdated entries](findings.md#migrate-old-entries), or IDs."),
    THREADS(
            "sim.threads",
            NUMBER,
            BATCH,
            "2",
            "Limits the number of concurrent runs. The default is the number of processors."),
    SHRINK(
            "sim.shrink",
            TEXT,
            BATCH,
            "600 0",
            "Sets the [budget](reports.md#the-budget) that shrinking and the experiments share. Zero turns both off. The default is 60, but 20 in a `-Dsim.all` search other than `reproduce`. A replay is shrunk only if this option is set."),
    INEVITABLE(
            "sim.inevitable",
            TEXT,
            BATCH,
            "true 48",
            "Finds out [when a failure became inevitable](search.md#when-did-the-failure-become-inevitable), in 160 runs or the given number."),
    SHARD("sim.shard", TEXT, BATCH, "3/8 auto", "Runs one [shard](ci.md#shards) of the seeds."),
    RESULTS("sim.results", PATH, BATCH, "DIR", "Saves the [results](ci.md#json-results) in this folder too."),
    HASHES(
            "sim.hashes",
            PATH,
            BATCH,
            "DIR",
            "Writes a line `SEED HASH` for each run to `DIR/CLASS.METHOD.txt`, or with `-Dsim.all` to `DIR/CLASS.txt`."),

    SEED("sim.seed", TEXT, REPLAY, "17 17,23 10..20", "Replays these seeds."),
    FAULTS(
            "sim.faults",
            TEXT,
            REPLAY,
            "2,5 none",
            "Keeps only these faults of the seed, numbered from 1 in order of time. `5@2` is fault 5 at the time of fault 2, and `5@1200ns` is fault 5 at that simulated time."),
    PLAN("sim.plan", PATH, REPLAY, "FILE", "Replays a plan, such as an edited `SEED.plan`."),
    VERIFY(
            "sim.verify",
            PATH,
            REPLAY,
            "FILE",
            "[Checks a fix](findings.md#verify-a-fix) with the plan of a failure, its faults at neighbouring steps, and other seeds."),
    WITHOUT(
            "sim.without",
            NUMBER,
            REPLAY,
            "2",
            "Adds a second run without this fault to the [page](reports.md#the-page) of a replay."),
    BESIDE("sim.beside", TEXT, REPLAY, "18 FILE", "Adds the run of another seed or plan to the page of a replay."),
    REPEAT(
            "sim.repeat",
            TEXT,
            REPLAY,
            "1..20",
            "Runs each of these seeds twice, and [compares the runs](plans.md#determinism)."),

    STOP_AT(
            "sim.stopAt",
            TEXT,
            DEBUGGING,
            "a42 failure 117 TEXT",
            "[Halts a replay for a debugger](debugging.md) at this event."),
    DEBUG_PORT(
            "sim.debugPort",
            NUMBER,
            DEBUGGING,
            "5005",
            "Chooses the port on which a halted replay waits for the debugger."),
    PRINT(
            "sim.print",
            TEXT,
            DEBUGGING,
            "'Ledger.java:21'",
            "[Prints expressions](debugging.md) during a replay, without changing the run."),
    WRITES(
            "sim.writes",
            TEXT,
            DEBUGGING,
            "com.acme.Pool.active",
            "[Lists the writes](debugging.md#list-the-writes-of-a-field) of a field or a map entry during a replay."),
    LOG(
            "sim.log",
            TEXT,
            DEBUGGING,
            "com.acme",
            "[Prints the debug logs](debugging.md) of these packages during a replay, without changing the run."),

    HOLD_MILLIS(
            "sim.holdMillis",
            NUMBER,
            SCHEDULE,
            "16 0",
            "Sets the longest hold of a thread. The default is 16 ms, but 2 ms with `-Dsim.all`, and 0 in `fast`, `faults` and `requests`."),
    FIELDS("sim.fields", FLAG, SCHEDULE, "", "Lets threads switch at every field access, even in libraries."),
    DATA_RACES(
            "sim.dataRaces",
            FLAG,
            SCHEDULE,
            "true false",
            "Makes every run or no run search for [data races](races.md#data-races) and [stale reads](races.md#stale-reads). By default, some runs do. With `false`, an `@OnMachine` test runs only its seeds."),
    LAG(
            "sim.lag",
            FLAG,
            SCHEDULE,
            "",
            "Also holds a thread until the threads in a `Thread.sleep` of up to 250 ms have woken up, for at most 3 s in a run."),
    WAKE_UPS(
            "sim.wakeUps",
            FLAG,
            SCHEDULE,
            "true false",
            "Lets the waits in your code end spuriously, which Java permits but a real JVM rarely does. This is off by default only with `-Dsim.all`."),
    HANG_SECONDS(
            "sim.hangSeconds",
            NUMBER,
            SCHEDULE,
            "600",
            "Sets the real time after which a run is abandoned. It replaces the annotation's limit. With `-Dsim.all`, it applies to each test, also on a plain JVM, and its default is 180."),

    STRICT(
            "sim.strict",
            FLAG,
            Scope.ANNOTATED,
            "true false",
            "Turns all [optional checks](checks.md#optional-checks) on. It replaces the annotation's setting."),
    KEEP_GOING(
            "sim.keepGoing",
            FLAG,
            SIM_TEST,
            "",
            "Runs the remaining seeds after a failure, to show how often it occurs. The test still ends once ten different checks have failed."),
    FAILURES("sim.failures", NUMBER, SIM_TEST, "3", "Stops after this number of failed runs."),
    STATS(
            "sim.stats",
            FLAG,
            SIM_TEST,
            "",
            "Prints tables of the counters, the faults' effects, and the checks or situations that the seeds reached."),
    SWEEP(
            "sim.sweep",
            FLAG,
            SIM_TEST,
            "false",
            "With `false`, the search has no [sweep](search.md) and no dense runs, and only the seeds choose the faults."),
    DENSE("sim.dense", FLAG, SIM_TEST, "false", "With `false`, workloads get no [dense runs](races.md#dense-runs)."),
    VARY(
            "sim.vary",
            FLAG,
            SIM_TEST,
            "false",
            "With `false`, no run has [variations](what-is-simulated.md#variations). It also applies to `-Dsim.all`, where `true` adds [varied runs](existing-tests.md#choose-a-mode) to `fast`, `faults` and `requests`."),
    PROGRESS("sim.progress", PATH, SIM_TEST, "DIR", "[Resumes the sweep](ci.md#resume-the-sweep) from this folder."),
    CRASH_AT_EVERY_DISK_CALL(
            "sim.crashAtEveryDiskCall",
            FLAG,
            SIM_TEST,
            "",
            "[Crashes at every disk call](search.md#crash-at-every-disk-call)."),

    ALL(
            "sim.all",
            TEXT,
            EXISTING_TESTS,
            "true fast hunt reproduce faults requests",
            "Runs the existing tests on machines, in the given [mode](existing-tests.md#choose-a-mode)."),

    PLAIN_JVM(
            "sim.plainJvm",
            FLAG,
            EXISTING_TESTS,
            "false",
            "With `false`, the tests that pass on a machine do not also run on a [plain JVM](existing-tests.md#the-plain-jvm). That is the default of `fast`, `faults` and `requests`."),
    EXECUTION(
            "sim.execution",
            TEXT,
            EXISTING_TESTS,
            "surefire:default-test failsafe:default",
            "Makes the Maven plugin run only this execution."),
    PROCESSORS(
            "sim.processors",
            NUMBER,
            EXISTING_TESTS,
            "8",
            "Sets the number of processors that the tests see, up to 64. The default is 4."),
    ZONE(
            "sim.zone",
            TEXT,
            EXISTING_TESTS,
            "Asia/Tokyo",
            "Sets the time zone. The default is the build's zone, or UTC in a replay."),
    LOCALE(
            "sim.locale",
            TEXT,
            EXISTING_TESTS,
            "tr-TR",
            "Sets the locale. The default is the build's locale, or `en-US` in a replay."),
    DATE(
            "sim.date",
            TEXT,
            EXISTING_TESTS,
            "2028-02-29T12:00:00Z",
            "Sets the time at which each run begins. The default is the present, or the start of 2026 in a replay."),
    ORDER(
            "sim.order",
            TEXT,
            EXISTING_TESTS,
            "a.BTest#x,a.CTest#y FILE",
            "Makes a replay run these tests in this order, in one process. The list includes the replayed test."),

    NATIVE(
            "sim.native",
            TEXT,
            JVM,
            "jansi,brotli",
            "Names further [native libraries](compatibility.md) that machines may load."),
    CONTINUATIONS(
            "sim.continuations",
            FLAG,
            JVM,
            "false",
            "With `false`, gives each simulated thread a real thread on JDK 24 and later too."),
    REUSE_CLASSES("sim.reuseClasses", FLAG, JVM, "false", "With `false`, loads all classes again for each process."),
    CACHE(
            "sim.cache",
            PATH,
            JVM,
            "DIR false",
            "Chooses the folder of the [class cache](troubleshooting.md#the-class-cache), or turns the cache off."),
    CACHE_SIZE(
            "sim.cacheSize",
            NUMBER,
            JVM,
            "500",
            "Limits the class cache to this number of megabytes. The default is 1024."),
    POSTGRES(
            "sim.postgres",
            PATH,
            JVM,
            "DIR",
            "Names the folder with the programs of [PostgreSQL](servers.md#postgresql)."),
    REDIS(
            "sim.redis",
            PATH,
            JVM,
            "FILE",
            "Names the server program of [Redis](servers.md#redis-and-valkey) or Valkey."),
    SERVERS_TIMEOUT(
            "sim.servers.timeout",
            NUMBER,
            JVM,
            "120",
            "Sets the real seconds for which a native server may compute without a system call. The default is 30."),
    SERVERS_FALLBACK(
            "sim.servers.fallback",
            FLAG,
            JVM,
            "",
            "Runs PostgreSQL and Redis in the fallback mode, to replay a failure from a computer that needs it."),
    SERVERS_FOLDER(
            "sim.servers.folder", PATH, JVM, "DIR", "Chooses the parent of the native servers' temporary folders."),
    SERVERS_CACHE("sim.servers.cache", PATH, JVM, "DIR", "Chooses the cache of compiled native code."),
    LINUX_PATH(
            "sim.linux.path",
            PATH,
            JVM,
            "DIR",
            "Names folders in which [Linux programs](linux.md) are looked up before the `PATH`."),
    LINUX_CALLS("sim.linux.calls", FLAG, JVM, "", "Prints every system call of a Linux program with its result."),

    COMMAND("sim.command", TEXT, INTERNAL, "", "A launcher's own command, with which replay lines begin."),
    GOAL("sim.goal", TEXT, INTERNAL, "", "The arguments of Maven or Gradle that repeat the build's test task."),
    BUILD("sim.build", PATH, INTERNAL, "", "The folder in which a build tool collects the results of its test JVMs."),
    TOP("sim.top", PATH, INTERNAL, "", "The folder of the outermost project."),
    OUTPUT("sim.output", PATH, INTERNAL, "", "The folder that replaces target/sim."),
    ADDED_JVM_OPTIONS(
            "sim.addedJvmOptions",
            TEXT,
            INTERNAL,
            "",
            "The JVM options that the ordinary build does not have, separated by spaces."),
    PROCESS_PER_CLASS(
            "sim.processPerClass", FLAG, INTERNAL, "", "Marks a build that gives each test class its own JVM."),
    NESTED("sim.nested", FLAG, INTERNAL, "", "Marks the engine that executes one run of a test."),
    LINUX_PROGRAM("sim.linux.program", PATH, INTERNAL, "", "The Linux program of a machine."),
    LINUX_STOP_SIGNAL(
            "sim.linux.stop-signal", NUMBER, INTERNAL, "", "The signal that stops a machine's Linux program.");

    /** The form of an option's value. */
    public enum Type {
        /** True if the value is empty or {@code true}. */
        FLAG,
        NUMBER,
        /** A number of seconds, minutes or hours, such as {@code 90s}. */
        DURATION,
        PATH,
        /** A value with a syntax of its own. */
        TEXT
    }

    /** The kinds of tests to which an option applies. */
    public enum Scope {
        BATCH("Seeds", "`@SimTest` and `-Dsim.all`"),
        REPLAY("Replays", "`@SimTest` and `-Dsim.all`"),
        DEBUGGING("Debugging", "replays of all simulated tests"),
        SCHEDULE("Threads and limits", "all simulated tests"),
        ANNOTATED("Checks", "`@SimTest` and `@OnMachine`"),
        SIM_TEST("Searches with faults", "`@SimTest`"),
        EXISTING_TESTS("Existing tests", "`-Dsim.all`"),
        JVM("Machines and native servers", "all simulations in the JVM"),

        /** Ariadne sets these options itself, so the manual omits them. */
        INTERNAL("", "");

        public final String title;
        public final String tests;

        Scope(String title, String tests) {
            this.title = title;
            this.tests = tests;
        }
    }

    public final String property;
    public final Type type;
    public final Scope scope;

    /** Examples of values for the manual, separated by spaces. */
    public final String examples;

    /** The description for the manual, in Markdown. */
    public final String description;

    private final String variable;

    SimOption(String property, Type type, Scope scope, String examples, String description) {
        this.property = property;
        this.type = type;
        this.scope = scope;
        this.examples = examples;
        this.description = description;
        variable = variableOf(property);
    }

    /** Returns the environment variable that corresponds to a system property. */
    public static String variableOf(String property) {
        StringBuilder variable = new StringBuilder();
        for (int i = 0; i < property.length(); i++) {
            char next = property.charAt(i);
            variable.append(next >= 'A' && next <= 'Z' ? "_" : "").append(next == '.' || next == '-' ? '_' : next);
        }
        return variable.toString().toUpperCase(Locale.ROOT);
    }

    public String variable() {
        return variable;
    }

    /** Returns the value of the system property, or else that of the environment variable. */
    public Optional<String> value() {
        return Optional.ofNullable(System.getProperty(property, System.getenv(variable())));
    }

    /** Returns the option as a user writes it, without a value. */
    @Override
    public String toString() {
        return "-D" + property;
    }
}
