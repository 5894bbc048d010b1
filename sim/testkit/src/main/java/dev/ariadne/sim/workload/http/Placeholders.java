package dev.ariadne.sim.workload.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.xml.XmlEscapers;
import com.google.gson.JsonElement;
import dev.ariadne.sim.text.StrictJson;
import java.net.URLEncoder;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills the templates of a script, and escapes each saved value for its place. A placeholder without a value stays as it is.
 *
 * @param builtIn the values that derive from the operation's ID, which are never escaped
 */
record Placeholders(Map<String, String> builtIn, Map<String, String> saved) {
    static final String ID = "id";
    static final String UUID = "uuid";
    static final String WORD = "word";
    static final Set<String> BUILT_IN = Set.of(ID, UUID, WORD);

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final Pattern ILLEGAL_IN_HEADER = Pattern.compile("[^\\t\\x20-\\x7e\\x80-\\xff]+");
    private static final Pattern XML_ELEMENTS = Pattern.compile("(?s)\\s*<\\p{L}.*(/|</[\\w:.-]+)>\\s*");

    static List<String> namesIn(String template) {
        return PLACEHOLDER
                .matcher(template)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    static boolean beginsWithOne(String template) {
        return PLACEHOLDER.matcher(template).lookingAt();
    }

    String text(String template) {
        return fill(template, (offset, value) -> value);
    }

    /** A saved value at the start of a path is a URL. Any other saved value is data. A value never completes an escape that the template begins. */
    String path(String template) {
        return fill(Urls.encodeLonePercents(template), (offset, value) -> offset == 0 ? value : percentEncode(value));
    }

    String header(String template) {
        return fill(
                template,
                (offset, value) -> ILLEGAL_IN_HEADER.matcher(value).replaceAll(found -> percentEncode(found.group())));
    }

    /** A value that is the whole body is sent unchanged. */
    String body(String template, String contentType) {
        String type = Ascii.toLowerCase(contentType);
        if (type.contains("x-www-form-urlencoded") && template.contains("=")) {
            return fill(template, (offset, value) -> URLEncoder.encode(value, UTF_8));
        } else if (type.contains("xml") && template.contains("<")) {
            return fill(template, (offset, value) -> xmlValue(template.substring(0, offset), value));
        }
        return type.contains("json") && beginsLikeJson(template) ? json(template) : text(template);
    }

    /** Between two tags, a value that consists of elements itself is inserted unchanged. */
    private static String xmlValue(String before, String value) {
        if (before.lastIndexOf("<![CDATA[") > before.lastIndexOf("]]>")) {
            return value.replace("]]>", "]]]]><![CDATA[>");
        }
        boolean isInTag = before.lastIndexOf('<') > before.lastIndexOf('>');
        return !isInTag && XML_ELEMENTS.matcher(value).matches()
                ? value
                : XmlEscapers.xmlAttributeEscaper().escape(value);
    }

    /** Returns the value that a template denotes, or nothing if the template is plain text. */
    Optional<JsonElement> jsonLiteral(String template) {
        return beginsLikeJson(template)
                ? StrictJson.parse(json(template))
                : StrictJson.parse(template).filter(any -> template.equals(template.strip()));
    }

    /** Counts the occurrences of a text. If the text does not occur, the body may contain the saved values as JSON strings or as XML. */
    long count(String template, String body) {
        return Stream.<UnaryOperator<String>>of(
                        value -> value, StrictJson::escape, XmlEscapers.xmlContentEscaper()::escape)
                .map(escape -> count(template, fill(template, (offset, value) -> escape.apply(value)), body))
                .filter(count -> count > 0)
                .findFirst()
                .orElse(0L);
    }

    /** A value at either end must not be part of a longer number, so that user-1 does not match user-10. */
    private static long count(String template, String text, String body) {
        String before = template.startsWith("{") && text.matches("(?s)\\d.*") ? "(?<!\\d)" : "";
        String after = template.endsWith("}") && text.matches("(?s).*\\d") ? "(?!\\d)" : "";
        return Pattern.compile(before + Pattern.quote(text) + after)
                .matcher(body)
                .results()
                .count();
    }

    private static boolean beginsLikeJson(String template) {
        return template.matches("(?s)\\s*[\\[{\"].*") && !beginsWithOne(template.strip());
    }

    /** Outside a string, a value gets quotes unless it is valid JSON, or the template is not JSON at all. */
    private String json(String template) {
        BitSet inString = new BitSet();
        boolean isOpen = false;
        for (int i = 0; i < template.length(); i += template.charAt(i) == '\\' ? 2 : 1) {
            isOpen ^= template.charAt(i) == '"';
            inString.set(i, isOpen);
        }
        String bare = fill(template, (offset, value) -> inString.get(offset) ? StrictJson.escape(value) : value);
        String quoted =
                fill(template, (offset, value) -> inString.get(offset) ? StrictJson.escape(value) : jsonValue(value));
        return StrictJson.parse(quoted).isPresent() ? quoted : bare;
    }

    private static String jsonValue(String value) {
        return StrictJson.parse(value).isPresent() ? value : '"' + StrictJson.escape(value) + '"';
    }

    private static String percentEncode(String value) {
        return URLEncoder.encode(value, UTF_8).replace("+", "%20");
    }

    private String fill(String template, BiFunction<Integer, String, String> escape) {
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            String value = saved.get(found.group(1));
            return Matcher.quoteReplacement(
                    value == null
                            ? builtIn.getOrDefault(found.group(1), found.group())
                            : escape.apply(found.start(), value));
        });
    }
}
