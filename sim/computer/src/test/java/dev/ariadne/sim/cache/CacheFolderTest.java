package dev.ariadne.sim.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.cache.CacheFolder.Access;
import dev.ariadne.sim.option.SimOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The class cache needs Unix permissions.")
class CacheFolderTest {
    @Test
    void only_the_user_can_enter_the_folder_of_the_entries(@TempDir Path folder) throws Exception {
        Files.setAttribute(Files.createDirectory(folder.resolve("restored")), "unix:mode", 0755);

        for (Path inner :
                new Path[] {CacheFolder.prepare(folder.resolve("a/b"), "new"), CacheFolder.prepare(folder, "restored")
                }) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(inner)))
                    .isEqualTo("rwx------");
        }
    }

    @Test
    void a_folder_that_other_users_can_write_to_is_rejected(@TempDir Path folder) throws Exception {
        Path inner = CacheFolder.prepare(folder, "inner");
        for (Path open : new Path[] {inner, folder}) {
            Files.setAttribute(open, "unix:mode", 01777);

            assertThatThrownBy(() -> CacheFolder.prepare(folder, "inner"))
                    .hasMessageStartingWith("other users can write to " + open.toRealPath() + ". ");
        }
    }

    @Test
    void a_folder_of_another_user_is_rejected(@TempDir Path folder) throws Exception {
        int other = Access.of(folder).user() + 1;

        assertThatThrownBy(() -> CacheFolder.prepare(folder, SimOption.CACHE, other))
                .hasMessageContaining("belongs to another user");
    }

    @Test
    void a_parent_that_other_users_can_write_to_must_be_sticky(@TempDir Path parent) throws Exception {
        Files.setAttribute(parent, "unix:mode", 01777);
        CacheFolder.prepare(parent.resolve("cache"), "inner");

        Files.setAttribute(parent, "unix:mode", 0777);
        assertThatThrownBy(() -> CacheFolder.prepare(parent.resolve("cache"), "inner"))
                .hasMessageContaining("because they can write to " + parent.toRealPath());
    }

    @Test
    void only_the_users_private_group_may_write() {
        assertThat(new Access(1000, 1000, 0775).isWritableByOthers()).isFalse();
        assertThat(new Access(1000, 100, 0775).isWritableByOthers()).isTrue();
    }

    @Test
    void a_folder_that_cannot_be_created_is_reported_only_if_the_user_chose_it(@TempDir Path folder) throws Exception {
        Path file = Files.createFile(folder.resolve("file"));

        assertThat(DiskCache.open(new CacheSettings(file, true, 1 << 20), 1)).isNull();
        assertThatThrownBy(() -> DiskCache.open(new CacheSettings(file, false, 1 << 20), 1))
                .hasMessageContainingAll(file.toString(), "not a folder", "-Dsim.cache");
    }

    @Test
    void properties_take_precedence_over_the_environment() throws Exception {
        Map<String, String> none = Map.of();
        Map<String, String> environment = Map.of("SIM_CACHE", "/b", "SIM_CACHE_SIZE", "2");

        assertThat(CacheSettings.of(Map.of("sim.cache", "/a")::get, environment::get))
                .isEqualTo(new CacheSettings(Path.of("/a"), false, 2 << 20));
        assertThat(CacheSettings.of(Map.of("sim.cache", "false")::get, environment::get))
                .isNull();
        assertThat(CacheSettings.of(none::get, Map.of("HOME", "/h")::get))
                .isEqualTo(new CacheSettings(Path.of("/h/.cache/ariadne"), true, 1 << 30));
        assertThat(CacheSettings.of(none::get, Map.of("HOME", "/h", "XDG_CACHE_HOME", "/x")::get))
                .isEqualTo(new CacheSettings(Path.of("/x/ariadne"), true, 1 << 30));
        assertThat(CacheSettings.of(Map.of("user.home", "?")::get, none::get)).isNull();
    }

    @Test
    void a_malformed_size_is_rejected() {
        assertThatThrownBy(() -> CacheSettings.of(Map.of("sim.cacheSize", "1G")::get, name -> null))
                .hasMessageContainingAll("sim.cacheSize", "megabytes", "'1G'");
    }
}
