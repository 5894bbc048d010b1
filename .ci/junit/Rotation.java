import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Divides the test methods that have both tags {@code live} and {@code rotated} into four shares, and keeps the share that the property
 * {@code tests.share} selects. Without that property, all tests run. A test of {@code mvn test} is never omitted, because it is not live.
 */
public final class Rotation implements PostDiscoveryFilter {
    /** More shares delay a failure by more commits. With fewer, {@code .ci/run} exceeds the budget that it prints. */
    private static final int SHARES = 4;

    private static final Long SHARE = Long.getLong("tests.share");

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (SHARE != null
                && test.getTags().contains(TestTag.create("live"))
                && test.getTags().contains(TestTag.create("rotated"))
                && test.getSource().orElse(null) instanceof MethodSource method) {
            String name = method.getClassName() + "#" + method.getMethodName();
            return FilterResult.includedIf(Math.floorMod(name.hashCode() - SHARE, SHARES) == 0);
        }
        return FilterResult.included("not rotated");
    }
}
