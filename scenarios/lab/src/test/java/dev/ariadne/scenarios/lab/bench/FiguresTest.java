package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FiguresTest {
    @Test
    void figure_is_compared_with_its_baseline(@TempDir Path folder) throws IOException {
        Path baseline = Files.writeString(folder.resolve("baseline"), "thread switches/CPU-s\t200.0\n");
        Figures figures = new Figures();
        figures.add("thread switches/CPU-s", 250);
        StringWriter output = new StringWriter();
        figures.compare(baseline, new PrintWriter(output));
        assertThat(output.toString()).containsPattern("thread switches/CPU-s +200.0 +250.0 +\\+25.0%");
    }
}
