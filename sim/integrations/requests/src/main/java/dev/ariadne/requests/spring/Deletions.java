package dev.ariadne.requests.spring;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ValueConstants;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.util.UriUtils;

/** Fills the paths of the DELETE endpoints with the IDs that a request names. A wrong guess is harmless, because the service rejects it. */
final class Deletions {
    private static final String DELETE = "DELETE ";
    private static final Pattern VARIABLE = Pattern.compile("\\{\\*?(\\w+)[^/]*}");

    /** Matches a JSON member or a parameter whose name ends with "id". */
    private static final Pattern ID = Pattern.compile("(?i)id(?:s\"\\s*:\\s*\\[|\"\\s*:|=)\\s*\"?([\\w:.-]+)");

    private static final int IDS_MAX = 4;

    private final String endpoint;
    private final Map<String, String> variables;
    private final Set<String> ids = new LinkedHashSet<>();

    /** @param requiredTexts the names of the required parameters that take any text, such as the name of an operator */
    record Deletion(String endpoint, String path, List<String> requiredTexts) {}

    /** @param text the request with its query and its body */
    Deletions(String endpoint, Map<String, String> variables, String text) {
        this.endpoint = endpoint;
        this.variables = variables;
        ids.addAll(variables.values());
        ID.matcher(text)
                .results()
                .map(id -> id.group(1))
                .distinct()
                .limit(IDS_MAX)
                .forEach(ids::add);
    }

    /** Returns the deletions whose variables have the names of the request's, and then those for which one variable needs a guess. */
    List<Deletion> among(Map<String, HandlerMethod> handlers) {
        List<Deletion> named = new ArrayList<>();
        List<Deletion> guessed = new ArrayList<>();
        handlers.forEach((other, handler) -> {
            if (!other.startsWith(DELETE) || other.equals(endpoint)) {
                return;
            }
            List<String> names = variablesOf(other);
            long unknown =
                    names.stream().filter(name -> !variables.containsKey(name)).count();
            if (unknown == 0 && !names.isEmpty()) {
                named.add(deletionOf(other, handler, variables, ""));
            }
            if (unknown == 1 || names.size() == 1) {
                Map<String, String> known = unknown == 1 ? variables : Map.of();
                ids.forEach(id -> guessed.add(deletionOf(other, handler, known, id)));
            }
        });
        Comparator<Deletion> nearestFirst = Comparator.comparingInt(deletion -> -commonPrefix(deletion.endpoint));
        named.sort(Comparator.comparingInt((Deletion deletion) -> -depthOf(deletion))
                .thenComparing(nearestFirst));
        guessed.sort(nearestFirst);
        named.addAll(guessed);
        return named;
    }

    /** Returns the last position of a deletion's variables in the request's pattern. The request's own entity is named after its parents. */
    private int depthOf(Deletion deletion) {
        List<String> own = variablesOf(endpoint);
        return variablesOf(deletion.endpoint).stream()
                .mapToInt(own::indexOf)
                .max()
                .orElseThrow();
    }

    private static List<String> variablesOf(String endpoint) {
        return VARIABLE.matcher(endpoint).results().map(name -> name.group(1)).toList();
    }

    private int commonPrefix(String other) {
        return Arrays.mismatch(pathOf(endpoint).toCharArray(), (pathOf(other) + " ").toCharArray());
    }

    private static String pathOf(String endpoint) {
        return endpoint.substring(endpoint.indexOf(' ') + 1);
    }

    private static Deletion deletionOf(
            String endpoint, HandlerMethod handler, Map<String, String> known, String guess) {
        String path = VARIABLE.matcher(pathOf(endpoint))
                .replaceAll(name -> Matcher.quoteReplacement(
                        UriUtils.encodePathSegment(known.getOrDefault(name.group(1), guess), StandardCharsets.UTF_8)));
        List<String> required = new ArrayList<>();
        for (MethodParameter parameter : handler.getMethodParameters()) {
            RequestParam declared = parameter.getParameterAnnotation(RequestParam.class);
            if (declared != null
                    && declared.required()
                    && parameter.getParameterType() == String.class
                    && declared.defaultValue().equals(ValueConstants.DEFAULT_NONE)) {
                required.add(
                        declared.name().isEmpty() ? parameter.getParameter().getName() : declared.name());
            }
        }
        return new Deletion(endpoint, path, required);
    }
}
