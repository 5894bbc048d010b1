package dev.ariadne.sim.effects.rows;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.ariadne.sim.text.StrictJson;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Splits the body of a response into values with paths. It reads markup without a parser, because few HTML pages are valid XML. */
final class ResponseMembers {
    private static final Pattern ELEMENT = Pattern.compile("<(\\p{L}[\\w:.-]*+)([^<>]*+)>(?:<!\\[CDATA\\[)?([^<]*+)");
    private static final Pattern ATTRIBUTE = Pattern.compile("(?<![\\w:.-])([\\w:.-]++)\\s*=\\s*(\"[^\"]*\"|'[^']*')");
    private static final Pattern DATE_OR_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?");

    private final Map<String, String> members = new TreeMap<>();
    private final Multiset<String> elements = HashMultiset.create();

    private ResponseMembers() {}

    /** Omits nulls, empty texts and empty lists, because a service may write them or leave them out. Plain text is a single member. */
    static Map<String, String> of(String body) {
        ResponseMembers parsed = new ResponseMembers();
        String text = body.replace("\uFEFF", "").strip();
        if (text.startsWith("<") && text.endsWith(">")) {
            parsed.addMarkup(text);
        } else {
            StrictJson.parse(text).ifPresentOrElse(json -> parsed.addJson("", json), () -> parsed.add("", text));
        }
        return parsed.members;
    }

    private void addJson(String path, JsonElement json) {
        if (json instanceof JsonObject object) {
            object.asMap().forEach((name, member) -> addJson(path + "/" + name, member));
        } else if (json instanceof JsonArray array) {
            for (int index = 0; index < array.size(); index++) {
                addJson(path + "/" + index, array.get(index));
            }
        } else {
            StrictJson.text(json).ifPresent(text -> add(path, text));
        }
    }

    /** The elements with one name form a list. */
    private void addMarkup(String text) {
        ELEMENT.matcher(text).results().forEach(element -> {
            String path = "<" + element.group(1) + ">/" + elements.add(element.group(1), 1);
            add(path, element.group(3));
            ATTRIBUTE
                    .matcher(element.group(2))
                    .results()
                    .forEach(attribute -> add(path + "/" + attribute.group(1), attribute.group(2)));
        });
    }

    private void add(String path, String value) {
        if (!value.isBlank()) {
            members.put(path, DATE_OR_TIME.matcher(value.strip()).replaceAll(StoredRow.TIME));
        }
    }
}
