package dev.ariadne.scenarios.oracle;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the {@link ProtocolFeatures} of one run. A feature is a path in a tree of constants, so that counting it builds no text. The
 * first part of a path is the feature's family.
 */
public final class FeatureCounts {
    private static final ThreadLocal<FeatureCounts> RECORDING = new ThreadLocal<>();

    private static final class Node {
        final Object part;
        Node[] children = {};
        int hits;

        Node(Object part) {
            this.part = part;
        }

        @SuppressWarnings(
                "ReferenceEquality") // nearly all parts are constants, and this search runs several times for each
        // message
        Node child(Object wanted) {
            for (Node child : children) {
                if (child.part == wanted) {
                    return child;
                }
            }
            return equalChild(wanted);
        }

        private Node equalChild(Object wanted) {
            for (Node child : children) {
                if (child.part.equals(wanted)) {
                    return child;
                }
            }
            Node added = new Node(wanted);
            children = Arrays.copyOf(children, children.length + 1);
            children[children.length - 1] = added;
            return added;
        }
    }

    private final Node root = new Node("");

    /** Counts the features of a run of an event-driven scenario, which the current thread performs. Recording does not affect the run. */
    public <T> T record(Supplier<T> run) {
        RECORDING.set(this);
        try {
            return run.get();
        } finally {
            RECORDING.remove();
        }
    }

    /** Returns the counts that the current thread records, or null. */
    static @Nullable FeatureCounts recording() {
        return RECORDING.get();
    }

    /** Counts one occurrence. A part is a string, a class, an enum constant or a small number. An empty string adds nothing to the name. */
    void hit(Object... parts) {
        Node node = root;
        for (Object part : parts) {
            node = node.child(part);
        }
        node.hits++;
    }

    /** Returns how often the run reached each feature. */
    public Map<Feature, Integer> hits() {
        Map<Feature, Integer> hits = new LinkedHashMap<>();
        for (Node family : root.children) {
            collect(text(family.part), "", family, hits);
        }
        return hits;
    }

    private static void collect(String family, String detail, Node node, Map<Feature, Integer> hits) {
        if (node.hits > 0) {
            hits.merge(new Feature(family, detail), node.hits, Integer::sum);
        }
        for (Node child : node.children) {
            String part = text(child.part);
            collect(family, detail.isEmpty() || part.isEmpty() ? detail + part : detail + ", " + part, child, hits);
        }
    }

    private static String text(Object part) {
        if (part instanceof Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        return part instanceof Class<?> type ? type.getSimpleName() : part.toString();
    }
}
