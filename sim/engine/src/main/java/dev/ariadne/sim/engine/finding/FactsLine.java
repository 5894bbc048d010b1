package dev.ariadne.sim.engine.finding;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.ariadne.sim.engine.run.Facts;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.text.StrictJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The line of the {@link AcceptedFile} that stores the facts of an ID. It repeats that ID and the format, so that a merge may move it. It has the form of
 * a comment, so that a branch with an earlier version can still read the file.
 */
record FactsLine(FindingId id, Facts facts) {
    private static final String START = "#   format 4, facts of ";
    private static final Pattern LINE = Pattern.compile("#\\s*format 4, facts of (" + FindingId.FORMAT + "): (.*)");

    /** JSON permits these characters in a string, but they end a line, are invisible, or have no encoding. */
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}&&[\\x{0}-\\x{ffff}]]");

    /** Returns nothing for any other line, even for the facts of another format. The file keeps such a line as a comment. */
    static Optional<FactsLine> parse(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches() || !(StrictJson.parse(line.group(2)).orElse(null) instanceof JsonObject json)) {
            return Optional.empty();
        }
        List<JsonElement> values = new ArrayList<>();
        List.of("check", "place", "evidence").forEach(name -> values.add(json.get(name)));
        if (json.get("origins") instanceof JsonArray origins) {
            origins.forEach(values::add);
        }
        if (!values.stream().allMatch(value -> value != null && value.isJsonPrimitive())) {
            return Optional.empty();
        }
        List<String> texts = values.stream().map(JsonElement::getAsString).toList();
        Facts facts = new Facts(texts.get(0), texts.get(1), texts.get(2), texts.subList(3, texts.size()), "");
        return FindingId.parse(line.group(1)).map(id -> new FactsLine(id, facts));
    }

    String text() {
        JsonObject json = new JsonObject();
        json.addProperty("check", facts.check());
        json.addProperty("place", facts.place());
        json.addProperty("evidence", facts.evidence());
        if (!facts.origins().isEmpty()) {
            JsonArray origins = new JsonArray();
            facts.origins().forEach(origins::add);
            json.add("origins", origins);
        }
        return START + id + ": "
                + UNSAFE.matcher(json.toString())
                        .replaceAll(each -> String.format(
                                Locale.ROOT, "\\\\u%04x", (int) each.group().charAt(0)));
    }
}
