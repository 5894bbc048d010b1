package dev.ariadne.sim.text;

import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.KnownValues.Match;
import dev.ariadne.sim.text.KnownValues.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks the secrets in the text of reports. Only the writers call {@link #mask}, and the code that shortens, wraps or escapes a text for them.
 *
 * <p>A secret is the value of a variable or a property that is not {@linkplain OrdinaryValues ordinary}, or a credential that is recognized by
 * {@linkplain CredentialSyntax its place}. A credential can reappear anywhere, for example in the message of an exception. This class therefore also
 * learns the credentials of the simulated traffic.
 *
 * <p>The learned values depend on the environment and on the earlier runs of this JVM. Masked text must therefore never reach a run, a hash, a plan or the
 * ID of a finding. A simulated thread must disable its hooks before it calls this class.
 */
public final class Secrets {
    /** Matches the properties that select tests, and those that name the JVM and the operating system. */
    private static final Pattern PUBLIC = Pattern.compile("(it\\.)?test|os\\.(name|version)|sun\\.management\\.compiler"
            + "|java\\.(vm\\.|runtime\\.)?(specification\\.)?(name|vendor|version|info)");

    private static final List<String> OPTIONS = Stream.of(SimOption.values())
            .flatMap(option -> Stream.of(option.property, option.variable()))
            .toList();

    /** Names and short messages repeat, whereas the lines of a trace do not. */
    private static final int REPEATED_LENGTH_MAX = 48;

    private static final KnownValues KNOWN = new KnownValues();
    private static final Masks MASKS = new Masks();

    /** The hash of the system properties when they were last learned. */
    private static volatile int learnedProperties;

    static {
        // The properties come first, because a replay copies each from a variable, and must give it the same mask.
        keepReadable(System.getProperty("user.dir"));
        new TreeMap<>(System.getenv()).forEach((name, value) -> learnSetting(name, value, KNOWN::addPermanently));
    }

    private Secrets() {}

    /** Returns the text with a {@linkplain Masks mask} in place of each secret. */
    public static String mask(String text) {
        return replace(text, secretsIn(text));
    }

    /** Returns a faster {@link #mask} for the many texts of one file. Their secrets must have been learned. */
    public static UnaryOperator<String> masker() {
        learnOwnProperties();
        Map<String, String> masked = new HashMap<>();
        UnaryOperator<String> mask = text -> replace(text, withCredentials(text, knownIn(text)));
        return text -> text.length() <= REPEATED_LENGTH_MAX ? masked.computeIfAbsent(text, mask) : mask.apply(text);
    }

    /** Masks only the learned values. It suits code and markup, in which {@code token=x} need not be a credential. */
    public static String maskLearned(String text) {
        return replace(text, learnedIn(text));
    }

    public static boolean isIn(String text) {
        return !secretsIn(text).isEmpty();
    }

    /** Returns whether binary data contains a learned value. */
    public static boolean isLearnedIn(String data) {
        return !learnedIn(data).isEmpty();
    }

    /** Learns the credentials in a request, a response or a URL. */
    public static void learn(String text) {
        CredentialSyntax.valuesIn(text).forEach(Secrets::learnCredential);
    }

    /** Learns the credentials in a header or a saved value. */
    public static void learn(String name, String value) {
        CredentialSyntax.valuesIn(name, value).forEach(Secrets::learnCredential);
    }

    /** Learns the value of a variable or a property of a machine or a container. */
    public static void learnSetting(String name, String value) {
        learnSetting(name, value, KNOWN::add);
    }

    /** Learns the system properties of a simulated process, except for its command, which reports show. */
    public static void learnSettings(Properties properties) {
        if (properties.getClass() == Properties.class) { // a subclass would run the program's code
            Map<String, String> texts = textsOf(properties);
            texts.remove("sun.java.command");
            texts.forEach(Secrets::learnSetting);
        }
    }

    /** Declares a name that reports need, such as that of a test or a host. If a secret is a part of that name, it is masked only in its place. */
    public static void keepReadable(String name) {
        learnOwnProperties(); // the test may clear a property before it has a report
        KNOWN.keepReadable(name);
    }

    /** Returns whether the name of a setting, or a place in its value, identifies a credential. */
    public static boolean isCredential(String name, String value) {
        return CredentialSyntax.suggestsCredential(name)
                || CredentialSyntax.find(value).stream().anyMatch(place -> !place.mayBeProse());
    }

    /** Returns a name in lower case, with an underscore between its words. */
    public static String snakeCase(String name) {
        return CredentialSyntax.snakeCase(name);
    }

    private static void learnCredential(String value) {
        KNOWN.add(new Value("", value), () -> SecretForms.ofCredential(value));
    }

    private static void learnSetting(String name, String value, BiConsumer<Value, Supplier<Set<String>>> known) {
        known.accept(new Value(name, value), () -> formsOf(name, value));
    }

    /** The name of a password also makes a short or ordinary value a secret. */
    private static Set<String> formsOf(String name, String value) {
        Set<String> forms = new LinkedHashSet<>();
        if (!OPTIONS.contains(name) && !PUBLIC.matcher(name).matches()) {
            boolean isPassword = CredentialSyntax.suggestsPassword(name) && !OrdinaryValues.isPathOrClass(value);
            forms.addAll(SecretForms.ofSetting(value, isPassword || !OrdinaryValues.isOrdinary(value)));
        }
        CredentialSyntax.valuesIn(name.matches("(OLD)?PWD") ? "" : name, value)
                .forEach(credential -> forms.addAll(SecretForms.ofCredential(credential)));
        return forms;
    }

    private static void learnOwnProperties() {
        Properties properties = System.getProperties();
        int hash = properties.hashCode();
        if (hash != learnedProperties) {
            textsOf(properties).forEach((name, value) -> learnSetting(name, value, KNOWN::addPermanently));
            learnedProperties = hash;
        }
    }

    private static Map<String, String> textsOf(Properties properties) {
        Map<String, String> texts = new TreeMap<>();
        properties.stringPropertyNames().forEach(name -> texts.put(name, properties.getProperty(name, "")));
        return texts;
    }

    private static List<Match> learnedIn(String text) {
        learnOwnProperties();
        return knownIn(text);
    }

    private static List<Match> knownIn(String text) {
        List<Match> found = KNOWN.find(text);
        if (!found.isEmpty() && text.contains(Masks.STARS)) {
            BitSet masked = new BitSet();
            Masks.MASK.matcher(text).results().forEach(mask -> masked.set(mask.start(), mask.end()));
            found.removeIf(match -> masked.get(match.start()) && masked.get(match.end() - 1));
        }
        return found;
    }

    private static List<Match> secretsIn(String text) {
        return withCredentials(text, learnedIn(text));
    }

    private static List<Match> withCredentials(String text, List<Match> learned) {
        List<Match> found = new ArrayList<>(learned);
        for (CredentialSyntax.Span place : CredentialSyntax.find(text)) {
            if (!place.mayBeProse() || KNOWN.contains(place.in(text))) {
                found.add(new Match(place.start(), place.end(), new Value("", "")));
            }
        }
        return found;
    }

    /** Overlapping secrets share one mask, which is named after the first setting among them. */
    private static String replace(String text, List<Match> secrets) {
        if (secrets.isEmpty()) {
            return text;
        }
        secrets.sort(Comparator.comparingInt(Match::start).thenComparingInt(match -> -match.end()));
        StringBuilder masked = new StringBuilder();
        int end = 0;
        for (int next = 0; next < secrets.size(); ) {
            Match first = secrets.get(next);
            masked.append(text, end, first.start());
            Value source = first.value();
            end = first.end();
            for (next++; next < secrets.size() && secrets.get(next).start() < end; next++) {
                end = Math.max(end, secrets.get(next).end());
                source = source.setting().isEmpty() ? secrets.get(next).value() : source;
            }
            masked.append(MASKS.of(text.substring(first.start(), end), source));
        }
        return masked.append(text, end, text.length()).toString();
    }
}
