package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryClientsTest {
    @Test
    void clients_call_concurrently_and_failures_are_counted() throws Exception {
        List<CompletableFuture<String>> asked = new ArrayList<>();
        Callable<CompletableFuture<?>> call = () -> {
            CompletableFuture<String> answer = new CompletableFuture<>();
            asked.add(answer);
            if (asked.size() == 3) {
                answer.completeExceptionally(new IOException("no leader"));
                asked.forEach(each -> each.complete("done"));
            }
            return answer;
        };
        try (BenchClients clients = new LibraryClients(3, List.of(call), asked::clear)) {
            assertThat(clients.run(0)).returns(3L, Load::operations).returns(1L, Load::failures);
        }
        assertThat(asked).isEmpty();
    }

    @Test
    void missing_jetcd_is_reported_with_the_command_that_installs_it(@TempDir Path empty) {
        for (Path directory : List.of(empty, empty.resolve("missing"))) {
            assertThatThrownBy(() -> new Jetcd(directory))
                    .hasMessageStartingWith("no jetcd in " + directory + "; `mvn -f scenarios/jetcd.xml`");
        }
    }
}
