package dev.ariadne.sim.suite;

import dev.ariadne.sim.junit.launch.CopiedNode;
import dev.ariadne.sim.junit.launch.JupiterIds;
import dev.ariadne.sim.junit.launch.SelectedTest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestIdentifier;

/** A test or container that {@link SuiteEngine} has taken over from another engine. */
final class TestNode extends CopiedNode {
    static final String ENGINE_ID = "ariadne";

    final String originalId;

    /** The test, or the tests that a class template has hidden. It is empty if this node only groups tests or was registered during a run. */
    private List<SelectedTest> tests;

    TestNode(TestIdentifier original, @Nullable SelectedTest test) {
        super(append(UniqueId.forEngine(ENGINE_ID), original.getUniqueIdObject().getSegments()), original);
        originalId = original.getUniqueId();
        tests = test == null ? List.of() : List.of(test);
    }

    List<SelectedTest> tests() {
        return tests;
    }

    boolean isClassTemplate() {
        return JupiterIds.isClassTemplate(getUniqueId());
    }

    /** Like the original, a class template shows its tests to the build's filters and then hides them. Its invocations register copies of them. */
    @Override
    public void prune() {
        if (isClassTemplate()) {
            tests = testsBelow(this).stream().distinct().toList();
            List.copyOf(getChildren()).forEach(this::removeChild);
        }
        super.prune();
    }

    /** Returns the ID that a test has in its own engine. An ID of another engine is returned unchanged. */
    static UniqueId originalId(UniqueId id) {
        List<UniqueId.Segment> segments = id.getSegments();
        return segments.size() > 1 && segments.get(0).getValue().equals(ENGINE_ID)
                ? append(UniqueId.forEngine(segments.get(1).getValue()), segments.subList(2, segments.size()))
                : id;
    }

    /** Returns the tests below a node, in the order of their execution. */
    static List<SelectedTest> testsBelow(TestDescriptor root) {
        List<SelectedTest> tests = new ArrayList<>();
        root.accept(descriptor -> {
            if (descriptor instanceof TestNode node) {
                tests.addAll(node.tests);
            }
        });
        return tests;
    }

    private static UniqueId append(UniqueId start, List<UniqueId.Segment> segments) {
        UniqueId id = start;
        for (UniqueId.Segment segment : segments) {
            id = id.append(segment);
        }
        return id;
    }

    @Override
    public boolean mayRegisterTests() {
        return !tests.isEmpty() && isContainer();
    }
}
