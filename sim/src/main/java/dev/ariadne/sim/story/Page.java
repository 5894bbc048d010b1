package dev.ariadne.sim.story;

import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A run as one HTML file that needs nothing else: a lane for each node, clients above, and what led to the violation in front of all the rest.
 * The same run gives the same bytes.
 */
public final class Page {
    private final String title;
    private final String promise;
    private final List<Chronicle> runs = new ArrayList<>();
    private final List<String> titles = new ArrayList<>();
    private String history = "";
    private List<String> warnings = List.of();

    /**
     * A page of one run.
     *
     * @param title such as the scenario and its seed
     * @param promise what should hold, in a sentence; may be empty
     */
    public Page(String title, String promise, Chronicle run) {
        this.title = title;
        this.promise = promise;
        runs.add(run);
        titles.add("");
    }

    /** Puts another run below, and marks the first difference. */
    public void beside(String name, String nameOfOther, Chronicle other) {
        runs.add(other);
        titles.set(0, name);
        titles.add(nameOfOther);
    }

    /** Adds a page about the history of the clients, to be opened from this one. */
    public void withHistory(String html) {
        history = html;
    }

    /** Shows the run's warnings below the title. */
    public void withWarnings(List<String> all) {
        warnings = Warnings.ofRun(all);
    }

    /** The whole file. */
    public String html() {
        Optional<Event> violation = runs.get(0).violation();
        StringBuilder out = new StringBuilder();
        out.append("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
        out.append("<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n");
        out.append("<title>").append(escape(title)).append("</title>\n<style>\n");
        out.append(resource("page.css")).append("</style>\n</head>\n<body>\n<header>\n");
        out.append("<h1>").append(escape(title)).append("</h1>\n");
        out.append(promise.isEmpty() ? "" : "<p>" + escape(promise) + "</p>\n");
        violation.ifPresent(end -> out.append("<p class=\"broken\">")
                .append(escape(Sentences.time(end.time()) + " ms  " + end.text()))
                .append("</p>\n"));
        warnings.forEach(warning ->
                out.append("<p class=\"warning\">").append(escape(warning)).append("</p>\n"));
        out.append("</header>\n").append(body());
        out.append("<script type=\"application/json\" id=\"data\">").append(PageJson.of(data()));
        out.append("</script>\n");
        if (!history.isEmpty()) {
            out.append("<script type=\"application/json\" id=\"checked\">").append(PageJson.of(history));
            out.append("</script>\n");
        }
        out.append("<script>\n").append(resource("page.js")).append("</script>\n</body>\n</html>\n");
        return out.toString();
    }

    private String body() {
        String body = resource("page.html");
        return history.isEmpty()
                ? body
                : body.replace(
                                "<span id=\"found\"",
                                "<button id=\"history\" type=\"button\">History of the clients</button>\n"
                                        + "<span id=\"found\"")
                        + "<dialog><button id=\"close\" type=\"button\">Close</button><iframe title=\"History of the"
                        + " clients\"></iframe></dialog>\n";
    }

    private Map<String, Object> data() {
        int difference = runs.size() > 1
                ? firstDifference(runs.get(0).events(), runs.get(1).events())
                : 0;
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("titles", titles);
        data.put("broken", runs.get(0).violation().map(Event::text).orElse(""));
        data.put(
                "runs",
                runs.stream().map(run -> new RunData(run).json(difference)).toList());
        return data;
    }

    /** The number of the first event in which two runs differ; zero if neither has one that the other lacks. */
    static int firstDifference(List<Event> one, List<Event> other) {
        for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
            if (!one.get(i).equals(other.get(i))) {
                return i + 1;
            }
        }
        return one.size() == other.size() ? 0 : Math.min(one.size(), other.size()) + 1;
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Page.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
