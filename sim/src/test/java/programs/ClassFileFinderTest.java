package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.classes.ClassFileFinder;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassFileFinderTest {
    @Test
    void finds_the_same_files_as_the_loader() {
        Agent.install();
        for (ClassLoader loader : List.of(ClassLoader.getSystemClassLoader(), ClassLoader.getPlatformClassLoader())) {
            for (String type : List.of(
                    "programs/Idle",
                    "org/junit/jupiter/api/Test",
                    "java/sql/Date",
                    "com/sun/source/tree/Tree",
                    "no/Such",
                    "module-info")) {
                assertThat(String.valueOf(ClassFileFinder.find(loader, type + ".class")))
                        .isEqualTo(String.valueOf(loader.getResource(type + ".class")));
            }
        }
    }
}
