package dev.ariadne.kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreMainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void help_lists_the_commands_of_the_store() {
        assertThat(run("--help")).isZero();
        assertThat(out.toString()).contains("  node ", "  backup ", "  restore ", "  wal ", "  snapshot ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fuzz                                    | (see './ariadne --help')
            node --id one                           | (see './ariadne node --help')
            wal dump                                | (see './ariadne wal --help')
            restore file --cluster localhost:1 --id 2 | --id 2 is out of range: --cluster has 1 addresses
            restore file --cluster a:1,a:2 --id 2   | pass the same new name on all nodes
            """)
    void a_usage_error_is_one_line_with_exit_code_2(String arguments, String ending) {
        assertThat(run(arguments.split(" "))).isEqualTo(2);
        assertThat(err.toString().strip())
                .startsWith("ariadne: ")
                .endsWith(ending)
                .hasLineCount(1);
    }

    private int run(String... arguments) {
        return StoreMain.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }
}
