package dev.ariadne.sim.loading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceCacheTest {
    private static final String IN_JAR = "org/junit/jupiter/api/Test.class";

    /** The cache loads a hook, after which another test of this JVM could no longer install the agent. */
    @BeforeAll
    static void installAgent() {
        Agent.install();
    }

    @Test
    void each_lookup_gets_its_own_copy_of_the_loaders_url() {
        ClassLoader loader = getClass().getClassLoader();
        ResourceCache cache = new ResourceCache(loader);
        URL first = cache.find(IN_JAR);

        assertThat(cache.find(IN_JAR)).isEqualTo(loader.getResource(IN_JAR)).isNotSameAs(first);
    }

    @Test
    void changes_to_a_directory_are_visible(@TempDir Path directory) throws IOException {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, null)) {
            ResourceCache cache = new ResourceCache(loader);
            assertThat(cache.find("late.txt")).isNull();
            Path file = Files.createFile(directory.resolve("late.txt"));
            assertThat(cache.find("late.txt")).isNotNull();
            Files.delete(file);
            assertThat(cache.find("late.txt")).isNull();
        }
    }

    @Test
    void custom_loader_receives_every_lookup() {
        List<String> requests = new ArrayList<>();
        ResourceCache cache = new ResourceCache(new ClassLoader(null) {
            @Override
            protected @Nullable URL findResource(String name) {
                requests.add(name);
                return null;
            }
        });
        cache.find("computed");
        cache.find("computed");

        assertThat(requests).hasSize(2);
    }
}
