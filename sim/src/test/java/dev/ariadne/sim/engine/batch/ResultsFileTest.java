package dev.ariadne.sim.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.run.SeededTest;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import programs.Ticker;
import services.TestServers;

/** Checks the JSON results of real batches, and validates each of them against the documented schema. */
class ResultsFileTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @TempDir
    Path top;

    private SeedBatch batch(Map<String, String> options, SeededTest test) {
        OutputFolder folder = new OutputFolder("Sample.test", top.resolve("out"), top);
        ReplayLine replay = new ReplayLine(given -> "replay " + given, Map.of());
        return new SeedBatch(
                new SeedRunner(test, Budget.USUAL, Duration.ofMinutes(5), folder, replay),
                new Options(name -> Optional.ofNullable(options.get(name))),
                new BatchSettings(1, 4));
    }

    private static void tick(Sim sim) {
        sim.start(1, host -> {
            host.after(1_000_000, () -> sim.sometimes("ticked", true));
            return (from, message) -> {};
        });
        sim.runFor(Duration.ofMillis(20));
    }

    /** Seed 2 fails without faults. Seeds 3 and 4 fail in another way, because of one of their two faults. */
    private static void failInTwoWays(Sim sim) {
        sim.start(2, host -> (from, message) -> {});
        Simulator.of(sim)
                .faults(List.of(
                        new TimedFault(2_000_000, new Fault.Pause(2, 1_000_000)),
                        new TimedFault(10_000_000, new Fault.Crash(2, Crash.PROCESS_KILL, 1_000_000))));
        tick(sim);
        sim.always("not two", sim.seed() != 2, () -> "two\nReplay: not the command");
        sim.always("one start", sim.seed() < 3 || sim.supervisor().process(2).incarnations() == 1, () -> "restarted");
    }

    /** The schema allows new members, but Ariadne's own output must not have a member that the schema does not describe. */
    private JsonNode read(String file) throws IOException {
        JsonNode schema = MAPPER.readTree(Path.of("../docs/results.schema.json").toFile());
        forbidOtherMembers(schema);
        JsonNode results = MAPPER.readTree(top.resolve(file).toFile());
        assertThat(JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012)
                        .getSchema(schema)
                        .validate(results))
                .isEmpty();
        return results;
    }

    private static void forbidOtherMembers(JsonNode schema) {
        schema.forEach(ResultsFileTest::forbidOtherMembers);
        if (schema instanceof ObjectNode object && object.has("properties")) {
            object.put("additionalProperties", false);
        }
    }

    @Test
    void passing_batch_counts_its_runs() throws IOException {
        batch(Map.of(), sim -> {
                    assumeTrue(sim.seed() != 3);
                    tick(sim);
                })
                .check();
        JsonNode results = read("out/results.json");
        assertThat(results.get("status").asText()).isEqualTo("passed");
        assertThat(results.get("runs").toString()).isEqualTo("{\"total\":4,\"passed\":3,\"failed\":0,\"skipped\":1}");
        assertThat(results.at("/situations/ticked").asInt()).isEqualTo(3);
        assertThat(results.get("failures")).isEmpty();
    }

    @Test
    void each_kind_of_failure_gets_its_diagnosis_when_it_is_explained() throws IOException {
        SeedBatch batch = batch(Map.of(), ResultsFileTest::failInTwoWays);
        assertThatThrownBy(batch::check).hasMessageContaining("not two");
        JsonNode early = read("out/results.json");
        assertThat(early.get("status").asText()).isEqualTo("failed");
        assertThat(early.at("/failures/0/diagnosis/replay").asText()).isEqualTo("replay {sim.seed=2, sim.faults=none}");
        assertThat(early.at("/failures/1/diagnosis").isNull()).isTrue();

        SimFailure report = batch.diagnose(batch.failures().get(1));
        JsonNode failure = read("out/results.json").at("/failures/1");
        assertThat(failure.get("seeds").toString()).isEqualTo("[3,4]");
        assertThat(failure.get("replay").asText()).isEqualTo("replay {sim.seed=3}");
        JsonNode diagnosis = failure.get("diagnosis");
        assertThat(diagnosis.get("report").asText()).isEqualTo(report.getMessage());
        assertThat(diagnosis.get("replay").asText()).isEqualTo("replay {sim.seed=3, sim.faults=2}");
        assertThat(diagnosis.get("faults").findValuesAsText("timeNanos")).containsExactly("10000000");
        assertThat(List.of("report", "page", "plan", "trace", "perfetto"))
                .allSatisfy(role -> assertThat(
                                top.resolve(diagnosis.at("/files/" + role).asText()))
                        .isRegularFile());
        assertThat(top.resolve("out/3.html")).content().contains("<code>replay {sim.seed=3, sim.faults=2}</code>");
    }

    @Test
    void diagnosis_has_the_confirmed_cause() throws IOException {
        SeedBatch batch = batch(Map.of("sim.seeds", "1"), sim -> {
            Machine store = sim.server("store", TestServers.Unflushed.class);
            sim.runFor(Duration.ofMillis(20));
            store.kill();
            sim.always("saved", store.read("rows.db").equals("row-1"), () -> "row-1 is missing");
        });
        assertThatThrownBy(batch::check).hasMessageContaining("confirmed: ");
        JsonNode cause = read("out/results.json").at("/failures/0/diagnosis/causes/0");
        assertThat(cause.get("kind").asText()).isEqualTo("unflushed-buffer");
        assertThat(cause.get("machine").asText()).isEqualTo("store");
        assertThat(cause.at("/sourceLines/0").asText()).startsWith("TestServers.java:");
    }

    @Test
    void diagnosis_has_the_evidence_and_the_logs_of_machines() throws IOException {
        SeedBatch batch = batch(Map.of("sim.seeds", "1"), sim -> {
            Machine echo = sim.server("echo", TestServers.Echo.class);
            echo.write("poison", "");
            sim.runFor(Duration.ofMillis(20));
            sim.always("up", echo.isUp(), () -> "echo is down");
        });
        assertThatThrownBy(batch::check).hasMessageContaining("echo is down");
        JsonNode diagnosis = read("out/results.json").at("/failures/0/diagnosis");
        assertThat(diagnosis.get("causes")).isEmpty();
        assertThat(diagnosis.get("evidence").toString())
                .contains("\"differences\"", "echo got IllegalStateException", "TestServers.java:");
        assertThat(diagnosis.at("/files/logs").toString()).isEqualTo("[\"out/1.echo.log\"]");
        assertThat(top.resolve("out/1.html")).content().contains("throw new IllegalStateException(");
    }

    @Test
    void scripted_fault_is_listed_without_a_plan_line() throws IOException {
        SeedBatch batch = batch(Map.of("sim.seeds", "1"), sim -> {
            Machine shop = sim.server("shop", Ticker.class);
            sim.runFor(Duration.ofMillis(20));
            shop.kill();
            sim.always("up", shop.isUp(), () -> "shop is down");
        });
        assertThatThrownBy(batch::check).hasMessageContaining("shop is down");
        JsonNode diagnosis = read("out/results.json").at("/failures/0/diagnosis");
        assertThat(diagnosis.at("/faults/0/timeNanos").asLong()).isEqualTo(20_000_000);
        assertThat(diagnosis.at("/faults/0/plan").isNull()).isTrue();
        assertThat(diagnosis.get("experiments")).isNotEmpty();
    }

    @Test
    @Tag("live")
    void call_of_a_custom_fault_is_not_listed_as_a_scripted_fault() throws IOException {
        SeedBatch batch = batch(Map.of("sim.seeds", "1"), sim -> {
            sim.server("shop", Ticker.class);
            sim.run(Faults.of().during(Duration.ofSeconds(5)).plus("unplug", shop -> {
                shop.kill();
                sim.always("up", shop.isUp(), () -> "shop is down");
            }));
        });
        assertThatThrownBy(batch::check).hasMessageContaining("shop is down");
        JsonNode faults = read("out/results.json").at("/failures/0/diagnosis/faults");
        assertThat(faults.findValuesAsText("plan")).singleElement().asString().startsWith("custom name=unplug");
    }

    @Test
    void batch_that_exercised_nothing_fails_without_a_failed_run() throws IOException {
        assertThatThrownBy(batch(Map.of(), sim -> {})::check).hasMessageContaining("exercised nothing");
        JsonNode results = read("out/results.json");
        assertThat(results.get("status").asText()).isEqualTo("failed");
        assertThat(results.get("error").asText()).contains("exercised nothing");
        assertThat(results.at("/runs/failed").asInt()).isZero();
    }

    @Test
    void batch_whose_runs_are_all_skipped_is_skipped() throws IOException {
        batch(Map.of(), sim -> assumeTrue(false)).failures();
        assertThat(read("out/results.json").get("status").asText()).isEqualTo("skipped");
    }

    @Test
    void shard_writes_a_copy_even_if_its_own_folder_cannot_be_written() throws IOException {
        Files.writeString(top.resolve("out"), "not a folder");
        batch(Map.of("sim.shard", "2/2", "sim.results", top.resolve("all").toString()), ResultsFileTest::tick)
                .failures();
        assertThat(read("all/Sample.test-1+4-2-of-2.json").get("seeds").toString())
                .isEqualTo("{\"from\":1,\"count\":4,\"shard\":2,\"shards\":2,\"inShard\":2}");
    }
}
