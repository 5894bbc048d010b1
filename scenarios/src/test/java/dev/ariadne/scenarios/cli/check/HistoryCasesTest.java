package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code check} on small, realistic histories and compares its output with the expected one. */
class HistoryCasesTest extends CheckFixture {
    private static final Path CASES = Path.of("src/test/resources/histories");

    private static final String TABLE = """
        pairs.edn                  | register       | 0 | values are pairs [key value]
        queue-one-empty-answer.edn | fifo-queue     | 0 | linearizable
        queue-control.edn          | fifo-queue     | 0 | linearizable
        named-clients.edn          | register       | 1 | process :b completes :read with 7
        empty.edn                  | register       | 2 | no operation
        failed-later.edn           | register       | 1 | value never written
        text-for-number.edn        | register       | 1 | 4 was written as a number, by process 0's write 4, and read as text
        times-go-back.jsonl        | register       | 1 | warning: times go back
        times-go-back.jsonl        | register --by-time | 0 | linearizable
        history.txt                | register       | 0 | operations 3
        store                      | register       | 3 | operations 1
        test.jepsen                | register       | 2 | give history.edn
        history.edn.gz             | register       | 3 | operations 1
        list-append.edn            | multi-register | 2 | append
        call-and-return.json       | key-value      | 0 | operations 2
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = TABLE)
    void check_gives_the_expected_result(String file, String arguments, int exitCode, String words) {
        int actual = run(CASES.resolve(file), "--model " + arguments);

        assertThat(actual).as("%s%s", out, err).isEqualTo(exitCode);
        assertThat(out + "" + err).contains(words).doesNotContain("failed operation took effect");
    }

    @Test
    void every_case_is_tried() throws IOException {
        try (Stream<Path> files = Files.list(CASES)) {
            assertThat(files).allSatisfy(file -> assertThat(TABLE).contains(file.getFileName() + " "));
        }
    }
}
