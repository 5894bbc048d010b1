package dev.ariadne.sim.junit.launch;

import java.util.Set;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.launcher.TestIdentifier;

/** A copy of another launcher's test or container. Build tools and their filters see the original's name, source and tags. */
public class CopiedNode extends AbstractTestDescriptor {
    private final TestIdentifier original;

    protected CopiedNode(UniqueId id, TestIdentifier original) {
        super(id, original.getDisplayName(), original.getSource().orElse(null));
        this.original = original;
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
}
