package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The release's settings have no comments after a value, so a path can contain their markers. */
class SettingsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Disk #2/data", "C#/a;b//data", "C# projects/data"})
    void new_directory_is_on_a_volume_whose_name_resembles_a_comment(String name) throws Exception {
        Files.createDirectories(folder.resolve(name).getParent());
        Path settings = Files.writeString(folder.resolve("node.conf"), "# the node\ndata = " + folder + "/" + name);
        Process node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.ariadne.kvstore.cli.StoreMain",
                        "node",
                        "--config=" + settings,
                        "--print-config")
                .start();
        assertThat(node.inputReader().lines().filter(line -> line.startsWith("data = ")))
                .singleElement()
                .asString()
                .contains(folder.resolve(name).toString());
        assertThat(node.waitFor()).isZero();
    }
}
