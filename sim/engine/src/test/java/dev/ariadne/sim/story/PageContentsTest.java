package dev.ariadne.sim.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.cause.SourceFile;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import dev.ariadne.sim.world.Trace;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the data of a page and of a Perfetto trace, with runs that are written by hand. */
class PageContentsTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Chronicle chronicle = new Chronicle();
    private final Trace trace = new Trace(chronicle);

    private static Origin at(String packageName, int line) {
        return new Origin(
                "main", List.of(new StackTraceElement(packageName + ".Cart", "add", "Cart.java", line)), false);
    }

    private static void log(Trace run, long time, Origin origin, String text) {
        run.add(time, 1, origin, Kind.LOG, "out", 0, 0, 0, 0, text);
    }

    private static JsonNode element(Page page, String id) throws IOException {
        String html = page.html();
        int start = html.indexOf('>', html.indexOf("\" id=\"" + id + "\"")) + 1;
        String text = html.substring(start, html.indexOf("</script>", start));
        return text.startsWith("{")
                ? MAPPER.readTree(text)
                : MAPPER.readTree(new GZIPInputStream(
                        new ByteArrayInputStream(Base64.getDecoder().decode(text))));
    }

    @Test
    void data_of_a_long_run_is_compressed() throws IOException {
        for (int i = 0; i < 5_000; i++) {
            trace.tell(i, "note", 1, 1, "é".repeat(200) + i);
        }
        Page page = new Page("", "", chronicle);
        assertThat(page.html().length()).isLessThan(200_000);
        assertThat(element(page, "data").at("/run/texts/4999").asText()).endsWith("é4999");
    }

    /** Quadratic work on this value takes hours, and linear work takes less than a second, so the load of the computer does not matter. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void long_value_is_shown_whole_in_linear_time() throws IOException {
        String value = "2e".repeat(1_000_000);
        trace.tell(1, "arrive", 1, 2, "Put[from=1, to=2, data=[" + value + ", sync=true], lease=null, retry=false]");
        assertThat(element(new Page("", "", chronicle), "data")
                        .at("/run/texts/0")
                        .asText())
                .isEqualTo("Put data=[" + value + " sync]");
    }

    @Test
    void json_escapes_only_tags_and_unpaired_surrogates() {
        assertThat(JsonText.of("<a>\ud83d\ude00 \ude00\ud83d")).isEqualTo("\"\\u003ca>\ud83d\ude00 \\ude00\\ud83d\"");
    }

    private JsonNode excerpts(String text) throws IOException {
        Page page = new Page("Failed at Cart.java:900", "", chronicle);
        List<String> lines =
                IntStream.rangeClosed(1, 1_000).mapToObj(line -> text + line).toList();
        page.withSources(
                (type, file) -> Optional.of(new SourceFile(type.replaceFirst("\\..*", "/") + file, lines)), List.of());
        return element(page, "data").get("sources");
    }

    @Test
    void source_text_cannot_end_the_script_element() throws IOException {
        log(trace, 1, at("shop", 2), "x");
        JsonNode lines = excerpts("</script><!--").get("files").get("shop/Cart.java");
        assertThat(lines.get("2").asText()).isEqualTo("</script><!--2");
        assertThat(lines.fieldNames()).toIterable().startsWith("1", "2", "3", "4", "5", "897");
    }

    @Test
    void excerpts_are_limited_but_include_the_title() throws IOException {
        IntStream.range(1, 800).forEach(line -> log(trace, line, at("shop", line), "x"));
        JsonNode sources = excerpts("y".repeat(5_000));
        assertThat(sources.get("places")).hasSize(500);
        assertThat(sources.get("files").get("shop/Cart.java").get("900").asText())
                .hasSize(201);
    }

    @Test
    void caller_beyond_the_innermost_frames_has_an_excerpt() throws IOException {
        var helper = List.of(new StackTraceElement("shop.Store", "save", "Store.java", 1));
        log(trace, 1, new Origin("main", helper, false, null, at("shop", 900).frames()), "x");
        assertThat(excerpts("").get("places").has("Cart.java:900")).isTrue();
    }

    @Test
    void line_has_no_excerpt_if_its_package_is_ambiguous_or_its_file_is_too_short() throws IOException {
        List.of(at("shop", 5), at("library", 5), at("shop", 6), at("shop", 1_001))
                .forEach(origin -> log(trace, 1, origin, "x"));
        assertThat(excerpts("").get("places").toString()).isEqualTo("{\"Cart.java:6\":\"shop/Cart.java\"}");
    }

    @Test
    void line_without_a_frame_has_no_excerpt_if_another_package_has_its_file_name() throws IOException {
        log(trace, 1, at("shop", 1), "x");
        Page page = new Page("Failed at Cart.java:2", "", chronicle);
        page.withSources(
                new SourceFile.Finder() {
                    @Override
                    public Optional<SourceFile> find(String className, String fileName) {
                        return Optional.of(new SourceFile(fileName, List.of("one", "two")));
                    }

                    @Override
                    public boolean isAmbiguous(String fileName) {
                        return true;
                    }
                },
                List.of());

        assertThat(element(page, "data").at("/sources/places").toString()).isEqualTo("{\"Cart.java:1\":\"Cart.java\"}");
    }

    @Test
    void only_key_activities_and_the_failure_have_debug_commands() throws IOException {
        IntStream.range(0, 3).forEach(time -> log(trace, time, at("shop", 1), "x"));
        trace.tellViolation(9, 0, "Test", "failed");
        Page page = new Page("", "", chronicle);
        List<Activity> key = chronicle.activities().subList(1, 2);
        page.withFindings(List.of(new Section(Section.Kind.HISTORY, "History:", List.of("x"), key)), Optional.empty());
        page.withDebugCommands(activity -> "stop " + activity.number(), "stop last");
        assertThat(element(page, "data").get("debug").toString()).isEqualTo("{\"1\":\"stop 2\",\"3\":\"stop last\"}");
    }

    @Test
    void evidence_precedes_the_cause_and_is_collapsed_only_if_there_is_one() {
        Page page = new Page("", "", chronicle);
        List<Section> evidence = List.of(new Section(Section.Kind.STACK, "Stack:", List.of("at Cart.<init>")));
        page.withFindings(evidence, Optional.empty());
        assertThat(page.html()).contains("class=\"evidence\" open>", "at Cart.&lt;init&gt;");
        page.withFindings(evidence, Optional.of(new Cause(Cause.Kind.RACE, 1, 1, "", List.of(), List.of(), true)));
        assertThat(page.html()).containsSubsequence("class=\"evidence\">", "id=\"cause\"");
    }

    @Test
    void colon_in_the_name_of_a_check_does_not_split_it() {
        log(trace, 1, at("shop", 1), "x");
        trace.tellViolation(9, 0, "cart: total", "is 3");
        assertThat(new Sentences(chronicle::nameOf).what(chronicle.violation().orElseThrow()))
                .isEqualTo("BROKEN cart: total");
        assertThat(new Page("", "", chronicle).html()).contains("\"broken\">is 3<");
    }

    @Test
    void events_that_a_test_records_keep_their_kinds_and_may_have_any_text() throws IOException {
        trace.record(1, "checkout", 1, 1, 0, "cart 7");
        trace.record(2, "start", 1, 1, 0, "");
        assertThat(chronicle.events()).extracting(Event::type).containsExactly(EventKind.OTHER, EventKind.START);
        JsonNode run = element(new Page("", "", chronicle), "data").get("run");
        assertThat(run.get("kinds")).map(JsonNode::asText).containsExactly("checkout", "start");
        assertThat(run.get("texts")).map(JsonNode::asText).containsExactly("checkout cart 7", "starts");
    }

    @Test
    void scripted_crash_is_a_key_event() throws IOException {
        log(trace, 1, at("shop", 1), "x");
        trace.tell(2, "crash", 2, 2, "");
        trace.attach(new ScriptedFault(1, 5, 1, "crash of shop"));
        trace.tell(5, "crash", 1, 1, "");
        trace.tellViolation(9, 0, "Test", "failed");
        Page page = new Page("", "", chronicle);
        assertThat(element(page, "data").at("/run/slice").toString()).isEqualTo("[0,2,3]");
    }

    @Test
    void file_operation_that_a_crash_interrupted_is_shown_at_the_crash() throws IOException {
        trace.recordLifecycle(0, EventKind.START, 1, 0, new Event.Lifecycle(1, "", false));
        trace.add(9, 1, at("shop", 1), Kind.SYNC, "data", 0, 1, 0, 0, "");
        trace.tell(5, "crash", 1, 1, "");
        JsonNode run = element(new Page("", "", chronicle), "data").get("run");
        assertThat(run.get("t").toString()).as("steps between the times").isEqualTo("[0,5,0]");
        assertThat(run.get("texts").toString()).contains("interrupted: sync data");
    }

    @Test
    void long_second_run_keeps_the_activities_around_the_first_difference() throws IOException {
        Chronicle other = new Chronicle();
        Trace second = new Trace(other);
        for (int i = 0; i < 2 * ProgramTimeline.COMPARED_MAX; i++) {
            log(second, i + 5, at("shop", 1), "line " + i); // a delay alone is not a difference
        }
        List.of("line 0", "line 1", "error").forEach(text -> log(trace, 1, at("shop", 1), text));
        Page page = new Page("", "", chronicle);
        page.beside("failing", "passing", other);
        assertThat(element(page, "data").at("/run/difference").asInt()).isEqualTo(2);
        JsonNode shown = element(page, "other");
        assertThat(shown.get("t")).hasSize(ProgramTimeline.COMPARED_MAX);
        int text = shown.get("x").get(shown.get("difference").asInt()).asInt();
        assertThat(shown.get("texts").get(text).asText()).isEqualTo("line 2");
    }

    @Test
    void perfetto_trace_has_processes_threads_faults_and_flows() throws IOException {
        trace.name(1, "app");
        trace.name(2, "db");
        trace.recordLifecycle(0, EventKind.START, 2, 0, new Event.Lifecycle(1, "", false));
        trace.add(1_500, 1, at("shop", 7), Kind.REQUEST, "db:80", 2, 9, 0, 2, "hi");
        trace.add(2_000, 2, at("shop", 8), Kind.RECEIVE, "app:1", 1, 9, 0, 1, "h");
        trace.add(2_100, 2, at("shop", 8), Kind.RECEIVE, "app:1", 1, 9, 1, 1, "i");
        trace.recordValue(3_000, "nemesis", "a pause", new Fault.Pause(2, 4_000));
        trace.tell(3_000, "pause", 2, 2, "");
        trace.recordValue(5_000, "nemesis", "a pause", new Fault.Pause(1, 4_000));
        trace.tellViolation(8_000, 0, "Test", "failed");

        List<JsonNode> events = new ArrayList<>();
        MAPPER.readTree(PerfettoTrace.of(chronicle, List.of(), "It failed"))
                .get("traceEvents")
                .forEach(events::add);
        assertThat(events.stream().filter(event -> event.has("ts")).map(event -> describe(event, events)))
                .containsExactly(
                        "simulation/faults 1 3.0+4.0 db is paused for 0.004 ms",
                        "simulation/faults 2 5.0+3.0 app is paused for 0.004 ms",
                        "db/(state) 0.0+3.0 up",
                        "db/(state) 3.0+5.0 paused",
                        "db/(events) 0.0+0.0 starts",
                        "app/main 1.5+0.0 request to db:80, 2 bytes: \"hi\" out 0xffffffff",
                        "db/main 2.0+0.0 receive from app:1, 1 byte: \"h\" in 0xffffffff",
                        "db/main 2.1+0.0 receive from app:1, 1 byte: \"i\"",
                        "db/(events) 3.0+0.0 is paused",
                        "simulation/(events) 8.0+0.0 It failed");
    }

    private static String describe(JsonNode slice, List<JsonNode> events) {
        String flow = slice.has("bind_id")
                ? (slice.has("flow_in") ? " in " : " out ")
                        + slice.get("bind_id").asText()
                : "";
        return name(events, "process_name", "pid", slice) + "/" + name(events, "thread_name", "tid", slice) + " "
                + slice.get("ts").asDouble() + "+" + slice.get("dur").asDouble() + " "
                + slice.get("name").asText() + flow;
    }

    private static String name(List<JsonNode> events, String kind, String id, JsonNode slice) {
        return events.stream()
                .filter(event ->
                        event.get("name").asText().equals(kind) && event.get(id).equals(slice.get(id)))
                .findFirst()
                .orElseThrow()
                .at("/args/name")
                .asText();
    }
}
