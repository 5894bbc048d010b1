package dev.ariadne.sim.linux.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
@EnabledOnOs(OS.LINUX)
class NativeCacheTest {
    private final Path folder;
    private int compilations;

    NativeCacheTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Path program() throws IOException {
        return NativeCache.open(List.of(folder)).file("program", file -> {
            compilations++;
            Files.writeString(file, "machine code");
        });
    }

    @Test
    void intact_file_is_compiled_once() throws IOException {
        assertThat(program()).isEqualTo(program()).isExecutable();
        assertThat(compilations).isEqualTo(1);
    }

    @Test
    void corrupted_file_is_compiled_again() throws IOException {
        Path file = program();
        byte[] intact = Files.readAllBytes(file);
        byte[] flipped = intact.clone();
        flipped[3] ^= 1;
        for (byte[] corrupted : List.of(new byte[0], new byte[intact.length], Arrays.copyOf(intact, 9), flipped)) {
            Files.write(file, corrupted);
            assertThat(program()).hasBinaryContent(intact);
        }
    }

    @Test
    void file_that_others_can_write_to_is_replaced() throws IOException {
        Files.setPosixFilePermissions(program(), PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(program())))
                .isEqualTo("rwxr-xr-x");
        assertThat(compilations).isEqualTo(2);
    }

    @Test
    void folder_that_others_can_write_to_is_rejected() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThatThrownBy(this::program).hasMessageContainingAll("other users", folder.toString(), "-Dsim.servers");
    }

    @Test
    void file_and_folder_of_another_user_or_group_are_not_trusted() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can change an owner");
        Path file = program();
        assumeTrue(canGiveAway(file), "this user namespace has only one user");
        assertThat(Files.getAttribute(program(), "unix:uid")).isEqualTo(0);

        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwx---"));
        assertThat(program()).exists();
        Files.setAttribute(folder, "unix:gid", 1);
        assertThatThrownBy(this::program).hasMessageContaining("other users can write");

        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        Files.setAttribute(folder, "unix:uid", 1);
        assertThatThrownBy(this::program).hasMessageContaining("belongs to another user");
    }

    private static boolean canGiveAway(Path file) {
        try {
            Files.setAttribute(file, "unix:uid", 1);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void default_folder_ignores_empty_and_relative_paths() throws IOException {
        assertThat(NativeCache.defaultFolders("/xdg", "/home/a")).startsWith(Path.of("/xdg/ariadne"));
        assertThat(NativeCache.defaultFolders("", "/home/a")).startsWith(Path.of("/home/a/.cache/ariadne"));
        assertThat(NativeCache.defaultFolders("xdg", "?"))
                .singleElement()
                .asString()
                .contains("/ariadne-cache-");
    }

    @Test
    void unusable_folder_is_skipped() throws IOException {
        Path impossible = Files.createFile(folder.resolve("file")).resolve("cache");
        Path open = Files.setAttribute(Files.createDirectory(folder.resolve("open")), "unix:mode", 0777);
        Path file = NativeCache.open(List.of(impossible, open.resolve("cache"), folder))
                .file("a", out -> Files.writeString(out, "code"));
        assertThat(file).hasParent(folder);
        assertThatThrownBy(() -> NativeCache.open(List.of(impossible))).hasMessageContaining("cannot write");
    }
}
