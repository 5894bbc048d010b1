package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.junit.OnMachine;
import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.shadow.com.univocity.parsers.csv.CsvParser;
import org.junit.jupiter.params.shadow.com.univocity.parsers.csv.CsvParserSettings;

class TestLibraryThreadsTest {
    /** JUnit reads the text block of a {@code @CsvSource} with this parser, which waits for its reading thread inside a monitor that both use. */
    @Test
    @OnMachine(seedCount = 5)
    void thread_of_a_test_library_waits_for_a_monitor_in_the_simulation() {
        CsvParserSettings settings = new CsvParserSettings();
        settings.setReadInputOnSeparateThread(true);
        assertThat(new CsvParser(settings).parseAll(new StringReader("a,b\nc,d\n")))
                .hasSize(2);
    }
}
