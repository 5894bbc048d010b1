package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the routes and requests that the default seeds must complete, by their names in the statistics. */
public final class RequestCoverage {
    private static final Pattern PATH = Pattern.compile(" {2}(/\\S+):");
    private static final Pattern METHOD = Pattern.compile(" {4}(get|put|post|delete):");
    private static final List<String> RAFTEXAMPLE =
            List.of("route GET /{key}", "route PUT /{key}", "route POST /{id}", "route DELETE /{id}");

    private RequestCoverage() {}

    public static List<String> of(String scenario) throws IOException {
        if (scenario.equals(ProductionScenario.REPLICA_NAME)) {
            return conditions(ReplicaRequests.all(/* executes= */ true));
        }
        List<String> required = new ArrayList<>(RAFTEXAMPLE);
        required.addAll(conditions(StoreRequests.all(/* hasTokens= */ true, Draws.of(1, "unused"))));
        required.addAll(
                conditions(JavaClients.all(new Credentials(ClientSettings.Protection.TLS, /* runsStore= */ true))));
        String path = "";
        for (String line : Files.readAllLines(Launcher.checkout().orElseThrow().resolve("docs/openapi.yaml"))) {
            Matcher nextPath = PATH.matcher(line);
            Matcher method = METHOD.matcher(line);
            if (nextPath.matches()) {
                path = nextPath.group(1);
            } else if (method.matches()) {
                required.add("route " + method.group(1).toUpperCase(Locale.ROOT) + " " + path);
            }
        }
        return required;
    }

    private static List<String> conditions(List<RequestKind> kinds) {
        return kinds.stream().map(RequestKind::condition).distinct().toList();
    }
}
