package dev.ariadne.sim.agent.probe;

import java.util.regex.Pattern;

/** Classifies the methods of the JDK's collections, atomics and field updaters by their names. */
public final class CollectionCalls {
    private static final Pattern CHANGES = Pattern.compile(
            "(add|put|remove|offer|poll|take)(All|If|IfAbsent|Element|(First|Last)(Entry|Occurrence)?)?|retainAll|replace(All)?"
                    + "|compute(IfAbsent|IfPresent)?|merge|push|pop|drainTo|clear|sort|set(Value|Plain|Opaque|Release|Volatile)?"
                    + "|lazySet|getAnd.*|.*AndGet|(weakC|c)ompareAnd.*|increment|decrement|accumulate|reset|sumThenReset");

    private static final Pattern VIEWS = Pattern.compile(
            "values|(navigableK|descendingK|k)eySet|entrySet|(listI|descendingI|i)terator|subList|(sub|head|tail|descending)(Map|Set)|reversed");

    private CollectionCalls() {}

    /** Returns whether a method can change its receiver. */
    public static boolean changes(String method) {
        return CHANGES.matcher(method).matches();
    }

    /** Returns whether the result of a method can be used to change its receiver. */
    public static boolean returnsView(String method) {
        return VIEWS.matcher(method).matches();
    }
}
