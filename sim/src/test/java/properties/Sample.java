package properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import searching.Launches;

/** The parent of the properties that only the tests of this package may run. */
@AddLifecycleHook(value = Sample.OnlyIfLaunched.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
abstract class Sample {
    private static final String LAUNCHED = "properties.launched";

    static class OnlyIfLaunched implements SkipExecutionHook {
        @Override
        public SkipResult shouldBeSkipped(LifecycleContext context) {
            return Boolean.getBoolean(LAUNCHED) ? SkipResult.doNotSkip() : SkipResult.skip("a sample");
        }
    }

    /** @param options such as {@code shrink=0} for {@code -Dsim.shrink=0}, or parameters of jqwik */
    static String failure(Class<?> type, String name, String... options) {
        Method method = Stream.of(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findAny()
                .orElseThrow();
        System.setProperty(LAUNCHED, "true");
        Map<String, String> properties = new HashMap<>();
        for (String option : options) {
            String[] parts = option.split("=", 2);
            properties.put(option.startsWith("jqwik.") ? parts[0] : "sim." + parts[0], parts[1]);
        }
        Properties before = (Properties) System.getProperties().clone();
        properties.forEach(System::setProperty);
        try {
            List<Launches.Result> results = Launches.execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectMethod(type, method))
                    .filters(EngineFilter.includeEngines("jqwik")));
            assertThat(results).hasSize(1);
            return results.get(0).message();
        } finally {
            System.clearProperty(LAUNCHED);
            properties.keySet().forEach(key -> System.getProperties().compute(key, (any, value) -> before.get(key)));
        }
    }
}
