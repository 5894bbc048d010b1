package dev.ariadne.kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Checks comments and quotes in a node's configuration file. */
class SettingsFileTest {
    @TempDir
    Path temporary;

    private final StringWriter errors = new StringWriter();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssd  # the SSD",
                "ssd\t#SSD",
                "ssd ; the SSD",
                "ssd // the SSD",
                "\"ssd\" # the \"SSD\"",
                "\"ssd\"# SSD",
                "'ssd'",
                "'ssd' ; SSD"
            })
    void comments_and_quotes_are_not_part_of_a_value(String text) throws IOException {
        assertThat(printed("data = " + text)).contains("data = ssd");
        assertThat(errors.toString()).isEmpty();
    }

    @Test
    void every_kind_of_setting_may_have_a_comment() throws IOException {
        assertThat(
                        printed(
                                "; one\n// two\nport = 7 # clients\njoin = TRUE ; later\ncluster = http://127.0.0.1:1 // alone"))
                .contains("port = 7", "join = true", "cluster = http://127.0.0.1:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a#b", "a;b", "a#", "two words", "it's", "\"a # b\"", "\"#1\"", "\"C# notes\""})
    void value_with_a_marker_is_read_and_printed_unchanged(String text) throws IOException {
        assertThat(printed("data = " + text)).contains("data = " + text);
        assertThat(printed("data = " + text + " # comment")).contains("data = " + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# later", "ssd# the SSD", "ssd; the SSD", "ssd// the SSD"})
    void unclear_comment_is_rejected(String text) throws IOException {
        assertThat(printed("data = " + text)).isEmpty();
        assertThat(errors.toString())
                .contains("node.conf:1: '" + text + "' could be a value or contain a comment")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssd  # the SSD", "ssd ; the SSD", "ssd# the SSD"})
    void existing_directory_whose_name_includes_the_comment_stays_in_use(String name) throws IOException {
        Files.createDirectory(temporary.resolve("ssd"));
        Path data = Files.createDirectory(temporary.resolve(name));
        assertThat(printed("data = " + data)).contains("data = \"" + data + "\"");
        assertThat(errors.toString())
                .contains("node.conf:1: 'data' is the whole text")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Disk #2", "Disk ;2", "C# projects"})
    void new_directory_may_have_a_parent_whose_name_includes_a_marker(String name) throws IOException {
        Path data = Files.createDirectory(temporary.resolve(name)).resolve("ariadne/data");
        assertThat(printed("data = " + data)).contains("data = \"" + data + "\"");
        assertThat(errors.toString()).contains("'data' is the whole text").hasLineCount(1);
    }

    @Test
    void new_directory_is_rejected_if_the_path_before_the_marker_exists_too() throws IOException {
        Files.createDirectory(temporary.resolve("Disk"));
        Path data = Files.createDirectory(temporary.resolve("Disk #2")).resolve("data");
        assertThat(printed("data = " + data)).isEmpty();
        assertThat(errors.toString()).contains("could be a value or contain a comment");
    }

    @Test
    void comment_may_contain_a_path() throws IOException {
        Path data = Files.createDirectory(temporary.resolve("ssd"));
        assertThat(printed("data = " + data + " # was /srv/old")).contains("data = " + data);
        assertThat(errors.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:1 ; b:2 ; c:3", "a:1, b:2 ;c:3"})
    void semicolon_between_addresses_does_not_shorten_the_cluster(String text) throws IOException {
        assertThat(printed("cluster = " + text)).isEmpty();
        assertThat(errors.toString()).contains("could be a value or contain a comment");
        assertThat(printed("cluster = a:1 # was a:1 ; b:2")).contains("cluster = a:1");
    }

    @Test
    void node_with_a_file_creates_a_cluster_only_on_request() throws IOException {
        assertThat(printed("port = 7")).contains("join = true");
        assertThat(printed("join = false")).contains("join = false");
        assertThat(printed("port = 7", "--join=false")).contains("join = false");
    }

    private List<String> printed(String contents, String... flags) throws IOException {
        Path file = Files.writeString(temporary.resolve("node.conf"), contents);
        StringWriter out = new StringWriter();
        new CommandLine(new NodeCommand(Map.of()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(Stream.concat(Stream.of("--config", file.toString(), "--print-config"), Stream.of(flags))
                        .toArray(String[]::new));
        return out.toString().lines().toList();
    }
}
