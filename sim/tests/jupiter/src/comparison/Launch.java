package comparison;

import dev.ariadne.sim.journal.Journal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The results and the calls of one execution of a JUnit launcher. */
record Launch(List<Result> results, List<Journal.Call> calls) {
    /** @param status SUCCESSFUL, ABORTED, FAILED or DISABLED */
    record Result(String id, boolean isTest, String status, String exception) {
        boolean isFailure() {
            return status.equals("FAILED");
        }
    }

    /** Executes tests without any of Ariadne's filters and listeners. */
    static Launch plain(List<? extends DiscoverySelector> tests) {
        LauncherConfig config = LauncherConfig.builder()
                .enablePostDiscoveryFilterAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .build();
        return of(tests, config, Fixture.SimAll.OFF);
    }

    static Launch simulated(List<? extends DiscoverySelector> tests, Fixture.SimAll mode) {
        return of(tests, LauncherConfig.builder().build(), mode);
    }

    private static Launch of(List<? extends DiscoverySelector> tests, LauncherConfig config, Fixture.SimAll mode) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(tests)
                .filters(TagFilter.excludeTags(FixtureSource.EXCLUDED_TAG))
                .configurationParameter("sim.threads", "1") // the calls of concurrent runs would interleave
                .configurationParameter("sim.plainJvm", "false") // the comparison has its own plain launch
                .configurationParameter("sim.shrink", "0");
        if (mode != Fixture.SimAll.OFF) {
            request.configurationParameter("sim.all", mode.name().toLowerCase(Locale.ROOT));
        }
        List<Result> results = new ArrayList<>();
        LauncherFactory.create(config).execute(request.build(), new TestExecutionListener() {
            @Override
            public void executionSkipped(TestIdentifier node, String reason) {
                results.add(new Result(node.getUniqueId(), true, "DISABLED", ""));
            }

            @Override
            public void executionFinished(TestIdentifier node, TestExecutionResult result) {
                StringWriter text = new StringWriter();
                result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(text)));
                results.add(new Result(
                        node.getUniqueId(), node.isTest(), result.getStatus().name(), text.toString()));
            }
        });
        return new Launch(results, Journal.take());
    }

    /** Returns the part that belongs to a fixture. A failure of an engine belongs to all fixtures. */
    Launch of(Fixture fixture) {
        Pattern own = Pattern.compile("\\." + fixture.name() + "(Suite)?]");
        return new Launch(
                results.stream()
                        .filter(result -> own.matcher(result.id()).find()
                                || (result.isFailure() && !result.id().contains("/")))
                        .toList(),
                calls.stream()
                        .filter(call -> call.fixture().equals(fixture.name()))
                        .toList());
    }
}
