package school;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.suite.summary.JvmResults;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

@Tag("live")
@Tag("rotated")
class RequestsModeTest {
    /** The output of the latest run. */
    private static final ByteArrayOutputStream CONSOLE = new ByteArrayOutputStream();

    @AfterEach
    void clearProperties() {
        List.of("school.url", "school.locks", "school.unstable", "school.changed", "sim.top", "sim.build")
                .forEach(System::clearProperty);
    }

    /** Runs a class as a build tool would, and returns the messages of its failures. */
    static List<String> run(Class<?> tests, String... options) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
                .configurationParameter("sim.all", "requests");
        for (String option : options) {
            request.configurationParameter(option.replaceFirst("=.*", ""), option.replaceFirst(".*?=", ""));
        }
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        PrintStream out = System.out;
        CONSOLE.reset();
        System.setOut(new PrintStream(CONSOLE, true, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create().execute(request.build(), results);
        } catch (BadSettingException checkedNothing) {
            return List.of(String.valueOf(checkedNothing.getMessage()));
        } finally {
            System.setOut(out);
        }
        return results.getSummary().getFailures().stream()
                .map(failure -> failure.getException().getMessage())
                .toList();
    }

    static String console() {
        return CONSOLE.toString(StandardCharsets.UTF_8);
    }

    static String summary() throws IOException {
        return Files.readString(Path.of("target/sim/summary.txt"));
    }

    static String find(String regex, String text) {
        Matcher matcher = Pattern.compile(regex).matcher(text);
        assertThat(matcher.find()).as("%s in %s", regex, text).isTrue();
        return matcher.group(1);
    }

    static String[] optionsOf(String label, String report) {
        return Pattern.compile("-D(sim\\.[^\\s']+)")
                .matcher(find(label + ": (.*)", report))
                .results()
                .map(option -> option.group(1))
                .toArray(String[]::new);
    }

    @Test
    void each_bug_is_one_finding_and_each_endpoint_is_listed() throws IOException {
        assertThat(run(Examples.All.class)).isNotEmpty().allMatch(report -> report.startsWith("Wrong data"));

        String readme = Files.readString(Path.of("../../../README.md"));
        List<String> shown = find("(?s)(Wrong data.*?)```", readme)
                .replace("…\n", "")
                .lines()
                .toList();
        assertThat(summary().lines()).as("the finding in the README").containsSubsequence(shown);
        String guide = Files.readString(Path.of("../../../docs/request-races.md"));
        assertThat(summary())
                .as("the finding in the guide")
                .contains(find("(?s)( +Wrong data.*?)\n\n", guide).stripIndent());

        assertThat(summary().lines().filter(line -> line.matches("Wrong data.*")))
                .containsExactlyInAnyOrder(
                        "Wrong data: a race of two requests POST /points/{course} leaves wrong values in course.",
                        "Wrong data: a race of two requests POST /seats leaves extra rows in seat.",
                        "Wrong data: a race of DELETE /courses/{id} and POST /courses/{id}/lessons leaves extra rows in lesson.",
                        "Wrong data: a failure between the commits of POST /payment leaves too few rows in receipt.");
        assertThat(summary().replaceAll("(?s).*\nChecked:\n", "").replaceAll(", \\d+ experiments?", ""))
                .startsWith("""
                          - DELETE /courses/{id} (1 of 1 call)
                          - POST /courses/{id}/lessons (1 of 1 call)
                          - POST /courses/{id}/notes (1 of 1 call)
                          - POST /opening (1 of 1 call)
                          - POST /payment (1 of 1 call)
                          - POST /points/{course} (2 of 2 calls)
                          - POST /seats (2 of 3 calls)
                        Not checked:
                          - POST /tickets, POST /votes: No simulated test calls it through its application context.
                        """);
        assertThat(summary())
                .contains(
                        "DELETE /courses/{id}, POST /opening, POST /payment: It has raced only with its own copy.",
                        "POST /seats: Some calls are not raced. The service rejects its calls in the tests.");
        assertThat(summary()).contains("Findings: 4.\nAriadne checked 7 of 9 write endpoints,");
    }

    @Test
    void fixed_service_passes_the_build() throws IOException {
        System.setProperty("school.locks", "true");

        assertThat(run(Examples.All.class)).isEmpty();
        assertThat(summary())
                .contains("Ariadne checked 7 of 9 write endpoints,")
                .doesNotContain("Finding", "A correct service");
    }

    @Test
    void finding_fails_the_build_and_replays_until_it_is_fixed() throws IOException {
        String report = run(Examples.Points.class).get(0);
        assertThat(report).containsPattern("course.points \\(id=1\\) +2 +1");

        assertThat(Path.of("target/sim/summary.html"))
                .content()
                .contains("<td data-side=\"actual\"><code>1</code>", "<table class=\"sides\">");
        Path plan = BuildTool.top().resolve(find("-Dsim.plan=([^\\s']+)", report));
        String annotated = Files.readString(plan) + "# a remark of the user\n";
        Files.writeString(plan, annotated);

        assertThat(run(Examples.Points.class, optionsOf("Replay", report)))
                .singleElement()
                .asString()
                .contains(find("(Finding .* hash \\w+)", report));
        assertThat(plan).hasContent(annotated);
        assertThat(run(Examples.Points.class, optionsOf("Verify", report)))
                .singleElement()
                .asString()
                .startsWith("The fix is not verified, because the same finding occurs.");

        System.setProperty("school.locks", "true");
        assertThat(run(Examples.Points.class, optionsOf("Verify", report))).isEmpty();
        assertThat(run(Examples.InMemory.class, optionsOf("Verify", report)))
                .isNotEmpty()
                .allMatch(message -> message.contains("POST /points/{course} has not been checked"));
    }

    @Test
    void finding_survives_a_partner_that_hangs_and_is_not_verified_without_its_table() throws IOException {
        String report = run(Examples.Bonus.class).get(0);
        assertThat(report).startsWith("Wrong data: a race of two requests POST /bonus params [add] leaves");
        assertThat(summary())
                .contains("Findings: 1.\nAriadne checked 1 of 12 write endpoints,")
                .contains("POST /bonus params [add]: It has raced only with its own copy.")
                .containsPattern("DELETE .*, POST /bonus params \\[reset], .*: No simulated test calls it");

        System.setProperty("school.unstable", "true");
        assertThat(run(Examples.Bonus.class, optionsOf("Verify", report)))
                .singleElement()
                .asString()
                .contains("The rows of course cannot be compared");
    }

    @Test
    void accepted_finding_passes_the_build(@TempDir Path top) throws IOException {
        System.setProperty("sim.top", top.toString());
        assertThat(BuildTool.top()).isEqualTo(top);

        assertThat(run(Examples.Points.class, "sim.accept=true")).isEmpty();

        assertThat(console()).contains("Added 1 finding to ariadne-accepted.txt.");
        assertThat(top.resolve("ariadne-accepted.txt"))
                .content()
                .containsPattern("(?m)^finding requests \\w{6}-\\w{4} ");
        assertThat(run(Examples.Points.class)).isEmpty();
        assertThat(summary()).contains("Accepted findings: 1.").doesNotContain("Findings:");
    }

    @Test
    void request_that_stops_succeeding_is_not_checked_and_the_build_fails() throws IOException {
        assertThat(run(Examples.InMemory.class)).singleElement().asString().contains("checked no write endpoint");

        assertThat(summary())
                .contains(
                        "POST /expansion: Equal replays leave different rows in course.",
                        "POST /tickets: Its replay returns 409",
                        "POST /votes: After several replays, it returns 409");
    }

    @Test
    void jvm_without_an_ordinary_test_reports_that_it_has_checked_nothing(@TempDir Path results) {
        System.setProperty("sim.build", results.toString());

        assertThat(run(School.class)).isEmpty();

        assertThat(JvmResults.allIn(results))
                .singleElement()
                .matches(jvm -> jvm.search() == JvmResults.Search.REQUESTS
                        && jvm.endpoints().isEmpty());
    }

    @Test
    void build_without_an_ordinary_test_and_without_the_plugin_fails() {
        assertThat(run(School.class)).singleElement().asString().contains("found no write endpoint");
    }

    @Test
    void endpoint_without_a_turn_is_listed_because_the_time_ran_out() throws IOException {
        assertThat(run(Examples.Costly.class, "sim.cpu=1s"))
                .singleElement()
                .asString()
                .contains("checked no write endpoint");

        assertThat(summary()).contains("POST /reports: The time ran out");
    }

    @Test
    void shards_divide_the_endpoints_and_none_is_idle() throws IOException {
        System.setProperty("school.locks", "true");
        List<String> checked = new ArrayList<>();
        for (String shard : List.of("1/2", "2/2")) {
            assertThat(run(Examples.All.class, "sim.shard=" + shard)).isEmpty();
            assertThat(summary()).contains("It belongs to another shard");
            summary().lines().filter(line -> line.matches(".* experiments?\\)")).forEach(checked::add);
        }
        assertThat(checked).hasSize(7).doesNotHaveDuplicates();

        assertThat(run(Examples.Points.class, "sim.shard=1/1000")).isEmpty();
        assertThat(summary()).contains("Ariadne checked 1 of 9");
    }

    @Test
    void replay_has_the_jaas_subject_of_the_test() throws IOException {
        assertThat(run(Examples.WithSubject.class)).isEmpty();

        assertThat(summary()).contains("Checked:\n  - POST /signatures");
    }

    @Test
    void toggle_is_not_checked_and_a_finding_omits_the_rows_of_an_unrelated_job() throws IOException {
        assertThat(run(Examples.Misleading.class)).hasSize(1);

        assertThat(summary().lines().filter(line -> line.matches("Wrong data.*")))
                .containsExactly("Wrong data: a race of two requests POST /loans leaves wrong values in course.");
        assertThat(summary())
                .contains("wrong values in fee after a race of two requests POST /fee, because a repetition undoes");
    }

    @Test
    void other_order_of_new_keys_and_a_history_in_memory_are_not_compared() throws IOException {
        assertThat(run(Examples.Varying.class))
                .singleElement()
                .asString()
                .startsWith("Wrong data: a failure between the commits of POST /catalogue");

        assertThat(summary().lines().filter(line -> line.matches("Wrong data: a race.*")))
                .isEmpty();
        assertThat(summary())
                .contains("POST /catalogue, because only the keys of new rows differ", "POST /visits (1 of 1 call");
    }

    @Test
    void rejection_in_a_body_and_gap_in_a_log_are_not_checked_but_a_duplicate_in_a_key_is_wrong() throws IOException {
        assertThat(run(Examples.Excusable.class)).hasSize(1);

        assertThat(summary().lines().filter(line -> line.matches("Wrong data.*")))
                .containsExactly("Wrong data: a race of two requests POST /users leaves wrong values in user_role.");
        assertThat(summary())
                .containsSubsequence(
                        "Not checked:",
                        "wrong values in course after a race of two requests POST /form, because the response",
                        "too few rows in audit_log after a failure between the commits of POST /waiver, because");
    }

    @Test
    void finding_at_an_earlier_statement_does_not_hide_another_one() {
        String report = run(Examples.Enrolment.class).get(0);
        System.setProperty("school.changed", "true");

        assertThat(run(Examples.Enrolment.class, optionsOf("Verify", report)))
                .singleElement()
                .asString()
                .startsWith("The fix is not verified, because the same finding occurs.");
    }

    @Test
    void verification_names_the_accepted_finding_that_remains(@TempDir Path top) {
        System.setProperty("sim.top", top.toString());
        String remaining =
                find("Finding ([\\w-]+),", run(Examples.Enrolment.class).get(0));
        run(Examples.Enrolment.class, "sim.accept=true");
        System.setProperty("school.changed", "true");
        String report = run(Examples.Enrolment.class).get(0);
        System.clearProperty("school.changed");

        assertThat(run(Examples.Enrolment.class, optionsOf("Verify", report))).isEmpty();
        assertThat(console()).contains("is verified.", "still have accepted findings: " + remaining + ".");
    }

    @Test
    void report_says_that_a_request_which_hides_its_failure_is_not_retried() {
        assertThat(run(Examples.Renewal.class))
                .singleElement()
                .asString()
                .contains("A: POST /renewal returns 200", "no retry, because A has succeeded")
                .doesNotContain("B, the retry");
    }

    @Test
    void summary_says_why_it_has_no_endpoint() throws IOException {
        run(Examples.WithoutContext.class);
        assertThat(summary()).contains("found no write endpoint", "select them with");

        run(Examples.WithoutDatabase.class);
        assertThat(summary()).contains("found no write endpoint", "Make the tests pass on a machine");
    }

    @ParameterizedTest
    @CsvSource({
        "Promotion, The rows of course cannot be compared",
        "Raffle, The values of course.points cannot be compared",
        "Invoice, another finding occurs"
    })
    void change_that_only_hides_a_bug_is_not_verified(String example, String reason) throws ClassNotFoundException {
        Class<?> tests = Class.forName("school.Examples$" + example);
        String report = run(tests).get(0);
        System.setProperty("school.changed", "true");

        assertThat(run(tests, optionsOf("Verify", report)))
                .singleElement()
                .asString()
                .contains(reason);
    }

    @Test
    void sequence_is_verified_as_the_fix_of_a_duplicate_number() {
        String report = run(Examples.Receipts.class).get(0);
        assertThat(report).containsPattern("receipt.cents +2 +1");
        System.setProperty("school.changed", "true");

        assertThat(run(Examples.Receipts.class, optionsOf("Verify", report))).isEmpty();
    }

    private static void createWitness(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create table course (points int); insert into course values (77)");
        }
    }

    @Test
    void database_server_outside_the_simulation_is_never_reached() throws Exception {
        String real = "jdbc:h2:mem:outside;DB_CLOSE_DELAY=-1";
        createWitness(real);
        Server server = Server.createTcpServer("-tcpPort", "0").start();
        try (Connection connection = DriverManager.getConnection(real);
                Statement statement = connection.createStatement()) {
            System.setProperty("school.url", "jdbc:h2:tcp://localhost:" + server.getPort() + "/mem:outside");

            assertThat(run(Examples.Points.class)).isNotEmpty();

            try (ResultSet rows = statement.executeQuery("select points from course")) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getInt(1)).isEqualTo(77);
            }
        } finally {
            server.stop();
        }
        assertThat(summary()).contains("No verdict: Examples$Points.adds");
    }

    @Test
    void test_with_a_real_database_file_in_the_project_is_not_checked() throws Exception {
        Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "database");
        String url = "jdbc:h2:file:" + folder.resolve("school");
        createWitness(url);
        System.setProperty("school.url", url);

        assertThat(run(Examples.Points.class)).isNotEmpty();

        assertThat(summary()).contains("Ariadne checked 0 of 9", "Examples$Points.adds: Passed only on a plain JVM");
    }

    @Test
    void machine_has_its_own_database_in_place_of_a_file_outside_the_project(@TempDir Path folder) throws Exception {
        String url = "jdbc:h2:file:" + folder.resolve("school");
        createWitness(url);
        byte[] before = Files.readAllBytes(folder.resolve("school.mv.db"));
        System.setProperty("school.url", url + ";DB_CLOSE_DELAY=-1");

        assertThat(run(Examples.Points.class)).singleElement().asString().startsWith("Wrong data");

        assertThat(summary()).contains("Ariadne checked 1 of 9 write endpoints,");
        assertThat(folder.resolve("school.mv.db")).hasBinaryContent(before);
    }

    @Test
    void plain_jvm_replays_nothing() throws SQLException {
        String url = "jdbc:h2:mem:plain;DB_CLOSE_DELAY=-1;QUERY_STATISTICS=TRUE";
        System.setProperty("school.url", url);

        assertThat(run(Examples.Points.class, "sim.all=false")).isEmpty();

        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet updates =
                        statement.executeQuery("select execution_count from information_schema.query_statistics"
                                + " where sql_statement like 'update course%'")) {
            assertThat(updates.next()).isTrue();
            assertThat(updates.getInt(1)).isOne();
        }
    }
}
