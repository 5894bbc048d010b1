package dev.ariadne.sim.junit.launch;

import com.google.common.collect.Maps;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.option.OptionNames;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Selects the system properties of the build that a test on a machine receives. */
public final class BuildProperties {
    /** Matches the properties that a JVM defines for itself. A machine has its own values for them. */
    private static final Pattern OF_JVM = Pattern.compile(
            "(java\\.(class|home|io\\.tmpdir|library|runtime|specification|vendor|version|vm)|sun\\.(arch|boot|cpu|io|java|jnu|management|os|std))\\w*(\\..*)?"
                    + "|jdk\\.debug|os\\.(name|arch|version)|(file|path|line)\\.separator|(file|native|stdin|stdout|stderr)\\.encoding"
                    + "|user\\.(name|home|timezone|(language|country|region|script|variant|extensions)(\\.display|\\.format)?)");

    /** Matches the properties that differ between a search and its replay, or that would let a program leave its machine. */
    private static final Pattern OF_COMMAND = Pattern.compile(
            "(it\\.)?test|user\\.dir|(surefire|failsafe)\\.(\\w+\\.class\\.path|failIfNoSpecifiedTests|rerunFailingTestsCount)"
                    + "|(maven\\.test|idea|org\\.gradle|jdk\\.module)\\..*|java\\.(class|library)\\.path");

    private BuildProperties() {}

    /** @param explicit the properties of the JVM itself that the result includes, because the build has set them */
    public static Map<String, String> all(Set<String> explicit) {
        Map<String, String> properties = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            if (!OF_COMMAND.matcher(name).matches()
                    && !OptionNames.isKnown(name)
                    && (explicit.contains(name) || !OF_JVM.matcher(name).matches())) {
                properties.put(name, System.getProperty(name, ""));
            }
        }
        return properties;
    }

    /**
     * Returns the properties whose names are constants of the given classes or of their superclasses. The others may describe the real computer, such as
     * its proxy or its files, which a test with an empty disk and its own network cannot use.
     */
    public static Map<String, String> namedBy(List<Class<?>> classes) {
        Set<String> names = new HashSet<>();
        for (Class<?> each : classes) {
            for (Class<?> type = each; type != null && type != Object.class; type = type.getSuperclass()) {
                names.addAll(References.stringsOf(type));
            }
        }
        return Maps.filterKeys(all(Set.of()), names::contains);
    }
}
