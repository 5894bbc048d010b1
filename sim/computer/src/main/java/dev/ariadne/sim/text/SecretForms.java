package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.primitives.Bytes;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Lists the forms in which a secret can appear in a text that {@link Unescaped} has decoded. */
final class SecretForms {
    /** Separates the fields of a URL, a command line, a list or JSON. A program may print such a field without the rest of its setting. */
    private static final CharMatcher FIELD_END = CharMatcher.anyOf("=&?;,:\"'{}[]()<>| \t\r\n");

    /** A text with spaces may be a commit message, which can contain the ID of a finding. Such an ID has eleven characters. */
    private static final int LONG_IN_PROSE_MIN = 12;

    private static final Pattern PLAIN = Pattern.compile("[\\w.-]*");
    private static final Pattern LONG_TOKEN = Pattern.compile("[\\W_]?([\\p{L}\\d]{6,})[\\W_]?");
    private static final Pattern WORD_OR_NUMBER = Pattern.compile("\\W*(\\d+|\\p{L}?\\p{Ll}+)\\W*");

    private final Set<String> forms = new LinkedHashSet<>();

    private SecretForms() {}

    /** Returns the forms of a credential from the traffic, which may itself be escaped. There are few, because each request can have a new credential. */
    static Set<String> ofCredential(String value) {
        SecretForms all = new SecretForms();
        all.forms.add(value);
        if (!PLAIN.matcher(value).matches()) {
            all.addTexts(value);
            StrictJson.parse('"' + value + '"').ifPresent(json -> all.addTexts(json.getAsString()));
            all.addDecoded(value);
            all.addDecoded(value.replace('+', ' '));
        }
        return all.forms;
    }

    /**
     * Returns the forms of a setting's value, and those of its fields that may be secrets.
     *
     * @param isSecret whether the whole value may be a secret
     */
    static Set<String> ofSetting(String value, boolean isSecret) {
        SecretForms all = new SecretForms();
        if (isSecret) {
            all.addEncodings(value);
        }
        int shortest = value.contains(" ") ? LONG_IN_PROSE_MIN : OrdinaryValues.LONG_MIN;
        for (String field : Splitter.on(FIELD_END).split(value)) {
            if (field.length() >= shortest && !OrdinaryValues.isPathOrClass(field)) {
                for (String part : Splitter.on(CharMatcher.anyOf("/@")).split(field)) {
                    if (part.length() >= shortest && !OrdinaryValues.isReadable(part)) {
                        all.addEncodings(part);
                    }
                }
                all.addWindows(field);
            }
        }
        return all.forms;
    }

    static boolean hasFields(String value) {
        return FIELD_END.matchesAnyOf(value);
    }

    private void addDecoded(String value) {
        String decoded = new Unescaped(value).text;
        addTexts(decoded);
        String ofBytes = new String(decoded.getBytes(ISO_8859_1), UTF_8);
        if (ofBytes.indexOf('\ufffd') < 0) {
            addTexts(ofBytes);
        }
    }

    private void addTexts(String value) {
        String bytes = new String(value.getBytes(UTF_8), ISO_8859_1);
        forms.add(value);
        forms.add(bytes);
        forms.add(bytes.replace(' ', '+'));
        forms.add(asExcerpt(bytes));
        // A cut can split an escape, which Unescaped then cannot decode.
        forms.add(StrictJson.escape(value));
        forms.add(URLEncoder.encode(value, UTF_8));
    }

    /** An excerpt of traffic or of a file has a dot for each unprintable byte. */
    private static String asExcerpt(String bytes) {
        return CharMatcher.inRange(' ', '~')
                .or(CharMatcher.anyOf("\t\r\n"))
                .negate()
                .replaceFrom(bytes, '.');
    }

    private void addEncodings(String value) {
        forms.addAll(ofCredential(value));
        if (value.length() < OrdinaryValues.LONG_MIN) {
            return;
        }
        String wide = new String(value.getBytes(UTF_16LE), ISO_8859_1).substring(0, 2 * value.length() - 1);
        forms.addAll(List.of(wide, asExcerpt(wide)));
        byte[] bytes = value.getBytes(UTF_8);
        addHex(bytes);
        forms.add(BinaryText.asUuid(HexFormat.of().formatHex(bytes)));
        forms.add(CharMatcher.anyOf("[]").trimFrom(Arrays.toString(bytes)));
        // The digits of Base64 depend on the offset of the value. The digits at both ends also depend on its
        // neighbours.
        for (int offset = 0; offset < 3; offset++) {
            byte[] shifted = Bytes.concat(new byte[offset], bytes);
            for (Base64.Encoder encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
                forms.add(encoder.encodeToString(shifted).substring((offset * 8 + 5) / 6, shifted.length * 8 / 6));
            }
        }
    }

    /** Adds each short piece of the text between the words of a field, because a line of a dump or a read from a socket can begin and end anywhere. */
    private void addWindows(String field) {
        String withoutWords =
                LONG_TOKEN.matcher(field).replaceAll(token -> OrdinaryValues.isReadable(token.group(1)) ? " " : "$0");
        for (String random : Splitter.on(' ').split(withoutWords)) {
            int last = OrdinaryValues.isReadable(random) ? 0 : random.length();
            for (int end = OrdinaryValues.LONG_MIN; end <= last; end++) {
                String window = random.substring(end - OrdinaryValues.LONG_MIN, end);
                if (!WORD_OR_NUMBER.matcher(window).matches()) {
                    forms.add(window);
                    addHex(window.getBytes(UTF_8));
                }
            }
        }
    }

    private void addHex(byte[] bytes) {
        for (String delimiter : List.of("", " ")) {
            String digits = HexFormat.ofDelimiter(delimiter).formatHex(bytes);
            forms.addAll(List.of(digits, Ascii.toUpperCase(digits)));
        }
    }
}
