package dev.ariadne.sim.suite.requests;

import com.google.common.base.Enums;
import com.google.common.base.Splitter;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Stores a {@link Selection} in a plan. One knob has the scopes of all calls, such as {@code OWN+PARTNERS,NONE,ALL}. */
public final class SavedSelection {
    private static final String NO_SCOPE = "NONE";

    private SavedSelection() {}

    public static Plan addTo(Plan plan, Selection selection) {
        SortedMap<String, String> knobs = new TreeMap<>(plan.knobs());
        List<String> scopes = new ArrayList<>();
        selection.scopes().forEach((call, own) -> {
            scopes.add(own.isEmpty() ? NO_SCOPE : own.stream().map(Scope::name).collect(Collectors.joining("+")));
            knobs.put(Knob.SAVED_CALLS.named(String.format(Locale.ROOT, "%05d", scopes.size())), call.text());
        });
        return plan.withKnobs(knobs).withKnob(Knob.SAVED_SCOPE, String.join(",", scopes));
    }

    /** Returns nothing if the knobs are malformed. A single scope applies to all calls. */
    public static Optional<Selection> of(Plan plan) {
        List<Optional<CallId>> calls = plan.knobs().entrySet().stream()
                .filter(knob -> Knob.SAVED_CALLS.matches(knob.getKey()))
                .map(knob -> CallId.parse(knob.getValue()))
                .toList();
        List<String> texts = Splitter.on(',').splitToList(plan.knob(Knob.SAVED_SCOPE));
        if (texts.size() != 1 && texts.size() != calls.size()) {
            return Optional.empty();
        }
        Map<CallId, List<Scope>> scopes = new LinkedHashMap<>();
        for (int index = 0; index < calls.size(); index++) {
            Optional<List<Scope>> own = parse(texts.get(index % texts.size()));
            if (calls.get(index).isEmpty() || own.isEmpty()) {
                return Optional.empty();
            }
            scopes.put(calls.get(index).orElseThrow(), own.get());
        }
        return Optional.of(new Selection(scopes));
    }

    private static Optional<List<Scope>> parse(String text) {
        List<String> names =
                text.equals(NO_SCOPE) ? List.of() : Splitter.on('+').splitToList(text);
        List<Scope> scopes = names.stream()
                .flatMap(name -> Enums.getIfPresent(Scope.class, name).toJavaUtil().stream())
                .toList();
        return Optional.of(scopes).filter(any -> scopes.size() == names.size());
    }
}
