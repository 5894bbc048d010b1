package dev.ariadne.sim.junit.launch;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Selects JUnit 4 tests whose IDs contain their parameters. Such an ID can differ in each discovery, for example because of an identity hash code.
 * The <em>place</em> of a test is stable: it numbers the test and its containers among their siblings whose names begin with the same word.
 *
 * <p>An instance filters the discovery of one class, and reports the events of its tests under the requested IDs.
 */
public final class VintagePlaces implements PostDiscoveryFilter {
    /** Matches the name of a class, and that of a method without parameters. */
    private static final Pattern STABLE_NAME = Pattern.compile("[\\w$.]+(\\([\\w$.]+\\))?");

    private static final Pattern AFTER_FIRST_WORD = Pattern.compile("(?s)[^\\w$.].*");

    private final Launchers.Request request;

    /** The requested ID of each selected test and of its containers, by the ID that it has in this discovery. */
    private final Map<UniqueId, UniqueId> requested = new HashMap<>();

    private boolean hasMatched;

    VintagePlaces(Launchers.Request request) {
        this.request = request;
    }

    /** Returns the places of the nodes that JUnit 4 has discovered, by their IDs. A node whose ID is stable has no place. */
    public static Map<UniqueId, String> of(TestPlan plan) {
        Map<UniqueId, String> places = new HashMap<>();
        for (TestIdentifier root : plan.getRoots()) {
            if (root.getUniqueId().equals("[engine:junit-vintage]")) {
                plan.getChildren(root)
                        .forEach(type -> add(
                                type,
                                type.getUniqueId(),
                                plan::getChildren,
                                TestIdentifier::getUniqueIdObject,
                                places));
            }
        }
        places.keySet()
                .removeIf(id -> id.getSegments().stream()
                        .skip(2)
                        .allMatch(segment ->
                                STABLE_NAME.matcher(segment.getValue()).matches()));
        return places;
    }

    private static <T> void add(
            T node,
            String place,
            Function<T, Collection<? extends T>> children,
            Function<T, UniqueId> ids,
            Map<UniqueId, String> places) {
        places.put(ids.apply(node), place);
        Multiset<String> words = HashMultiset.create();
        for (T child : children.apply(node)) {
            String word = AFTER_FIRST_WORD
                    .matcher(ids.apply(child).getLastSegment().getValue())
                    .replaceFirst("");
            add(child, place + "/" + word + "#" + words.add(word, 1), children, ids, places);
        }
    }

    /** Returns the ID of the class that contains the requested tests. */
    UniqueId classId() {
        UniqueId id = UniqueId.parse(request.ids().get(0));
        while (id.getSegments().size() > 2) {
            id = id.removeLastSegment();
        }
        return id;
    }

    @Override
    public FilterResult apply(TestDescriptor node) {
        if (!hasMatched && !node.isRoot()) { // the launcher has not removed any test yet
            hasMatched = true;
            TestDescriptor type = node;
            while (!type.getParent().orElseThrow().isRoot()) {
                type = type.getParent().orElseThrow();
            }
            match(type);
        }
        return FilterResult.includedIf(!node.getChildren().isEmpty() || requested.containsKey(node.getUniqueId()));
    }

    /** Prefers the IDs, because a discovery that has selected only some parameters gives them wrong places. */
    private void match(TestDescriptor type) {
        Map<UniqueId, String> places = new HashMap<>();
        add(type, type.getUniqueId().toString(), TestDescriptor::getChildren, TestDescriptor::getUniqueId, places);
        Map<String, UniqueId> byPlace = new HashMap<>();
        places.forEach((id, place) -> byPlace.put(place, id));
        List<UniqueId> ids = request.ids().stream().map(UniqueId::parse).toList();
        boolean areStable = places.keySet().containsAll(ids);
        for (int index = 0; index < ids.size(); index++) {
            UniqueId wanted = ids.get(index);
            String place = request.places().get(index);
            UniqueId own = areStable || place.isEmpty() ? wanted : byPlace.get(place);
            while (own != null && own.getSegments().size() > 2) {
                requested.put(own, wanted);
                own = own.removeLastSegment();
                wanted = wanted.removeLastSegment();
            }
        }
    }

    /** Returns a listener that passes the events to another one, under the requested IDs. */
    TestExecutionListener reportingTo(TestExecutionListener listener) {
        return new TestExecutionListener() {
            @Override
            public void dynamicTestRegistered(TestIdentifier node) {
                listener.dynamicTestRegistered(node);
            }

            @Override
            public void executionStarted(TestIdentifier node) {
                listener.executionStarted(renamed(node));
            }

            @Override
            public void executionSkipped(TestIdentifier node, String reason) {
                listener.executionSkipped(renamed(node), reason);
            }

            @Override
            public void executionFinished(TestIdentifier node, TestExecutionResult result) {
                listener.executionFinished(renamed(node), result);
            }
        };
    }

    private TestIdentifier renamed(TestIdentifier node) {
        UniqueId id = requested.get(node.getUniqueIdObject());
        if (id == null || id.equals(node.getUniqueIdObject())) {
            return node;
        }
        CopiedNode copy = new CopiedNode(id, node);
        copy.setParent(new CopiedNode(id.removeLastSegment(), node));
        return TestIdentifier.from(copy);
    }
}
