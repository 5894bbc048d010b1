package dev.ariadne.sim.agent;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * An instruction of the user's code that the detector of data races checks.
 *
 * @param field the class and the name of the field, such as {@code com.acme.Pool.size}. For an array or a receiver, this is the field that the line has
 *     read it from, or an empty string.
 * @param called the name and the descriptor of the called method, or an empty string
 */
public record CheckedSite(StackTraceElement frame, Kind kind, String field, String called) {
    /** The kinds of checked instructions. */
    public enum Kind {
        READ,
        READ_REFERENCE,
        WRITE,
        READ_ELEMENT,
        WRITE_ELEMENT,
        CALL,
    }

    private static final Map<String, Integer> INDEXES = new HashMap<>();
    private static volatile CheckedSite[] all = new CheckedSite[1024];

    /** Returns the number by which rewritten code refers to a site. It depends on the order in which the JVM has loaded classes. */
    public static synchronized int indexOf(CheckedSite site) {
        String key = String.join(" ", CodeSite.nameOf(site.frame), site.kind.name(), site.field, site.called);
        Integer index = INDEXES.get(key);
        if (index == null) {
            index = INDEXES.size();
            INDEXES.put(key, index);
            CheckedSite[] sites = index < all.length ? all : Arrays.copyOf(all, 2 * all.length);
            sites[index] = site;
            all = sites;
        }
        return index;
    }

    public static CheckedSite at(int index) {
        return all[index];
    }

    public String calledName() {
        return called.substring(0, Math.max(0, called.indexOf('(')));
    }
}
