package conformance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The command line, which {@code .ci/checks/conformance --help} describes. */
record Options(
        List<String> selectors,
        int jobs,
        Duration cpuLimit,
        boolean writesTraces,
        boolean runsSlowTests,
        boolean realOnly,
        boolean isVirtual,
        List<String> jvmOptions,
        String workerClassPath) {

    static Options parse(String[] arguments) {
        List<String> selectors = new ArrayList<>();
        List<String> jvmOptions = new ArrayList<>();
        int jobs = Math.min(4, Runtime.getRuntime().availableProcessors());
        int cpuSeconds = 30;
        for (String argument : arguments) {
            if (argument.matches("--jobs=[1-9]\\d*")) {
                jobs = Integer.parseInt(argument.split("=")[1]);
            } else if (argument.matches("--limit=[1-9]\\d*")) {
                cpuSeconds = Integer.parseInt(argument.split("=")[1]);
            } else if (argument.startsWith("-J")) {
                jvmOptions.add(argument.substring(2));
            } else if (!argument.startsWith("-")) {
                selectors.add(argument);
            } else if (!List.of("--trace", "--slow", "--real", "--virtual").contains(argument)) {
                throw new IllegalArgumentException("Invalid option " + argument + "; see --help");
            }
        }
        List<String> flags = List.of(arguments);
        if (flags.contains("--virtual") && Runtime.version().feature() < 21) {
            throw new IllegalArgumentException("--virtual needs virtual threads. Set JAVA_HOME to JDK 25.");
        }
        return new Options(
                selectors,
                jobs,
                Duration.ofSeconds(cpuSeconds),
                flags.contains("--trace"),
                flags.contains("--slow"),
                flags.contains("--real"),
                flags.contains("--virtual"),
                jvmOptions,
                System.getProperty("conformance.worker"));
    }

    /** Returns the name of the JDK release and the mode in the lists of known differences, such as "25-virtual". */
    String configuration() {
        return Runtime.version().feature() + (isVirtual ? "-virtual" : "");
    }

    /** Returns whether the selectors name the suite, one of its directories or one of its tests. */
    boolean touches(Suite suite) {
        return selectsAllOf(suite)
                || selectors.stream()
                        .flatMap(selector -> Suite.of(selector + "/").stream())
                        .anyMatch(suite::equals);
    }

    boolean selectsAllOf(Suite suite) {
        return selectors.isEmpty() || selectors.contains(suite.toString());
    }

    boolean selects(Suite suite, String id) {
        return selectsAllOf(suite) || selectors.stream().anyMatch(selector -> matches(selector, id));
    }

    static boolean matches(String selector, String id) {
        return id.equals(selector) || Stream.of("/", "#").anyMatch(end -> id.startsWith(selector + end));
    }
}
