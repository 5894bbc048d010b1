package dev.ariadne.sim.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.launcher.TestIdentifier;
import org.objectweb.asm.Type;

/** A copy of another engine's test or container. Build tools and their filters see the original's name, source and tags. */
final class TestNode extends AbstractTestDescriptor {
    private final TestIdentifier original;

    /** The test, or null if this node only groups tests or was registered during a run. */
    final @Nullable ExistingTest test;

    TestNode(TestIdentifier original, @Nullable ExistingTest test) {
        super(
                append(
                        UniqueId.forEngine(SuiteEngine.ID),
                        original.getUniqueIdObject().getSegments()),
                original.getDisplayName(),
                original.getSource().orElse(null));
        this.original = original;
        this.test = test;
    }

    /** Returns the ID that a test has in its own engine. An ID of another engine is returned unchanged. */
    static UniqueId originalId(UniqueId id) {
        List<UniqueId.Segment> segments = id.getSegments();
        return segments.size() > 1 && segments.get(0).getValue().equals(SuiteEngine.ID)
                ? append(UniqueId.forEngine(segments.get(1).getValue()), segments.subList(2, segments.size()))
                : id;
    }

    /** Returns the tests below a node, in the order of their execution. */
    static List<ExistingTest> testsBelow(TestDescriptor root) {
        List<ExistingTest> tests = new ArrayList<>();
        root.accept(descriptor -> {
            if (descriptor instanceof TestNode node && node.test != null) {
                tests.add(node.test);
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
    public Type getType() {
        return original.getType();
    }

    @Override
    public Set<TestTag> getTags() {
        return original.getTags();
    }

    @Override
    public String getLegacyReportingName() {
        return original.getLegacyReportingName();
    }

    @Override
    public boolean mayRegisterTests() {
        return test != null && isContainer();
    }
}
