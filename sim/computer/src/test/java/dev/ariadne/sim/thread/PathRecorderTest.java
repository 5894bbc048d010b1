package dev.ariadne.sim.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.SourceLine;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PathRecorderTest {
    @Test
    void thread_keeps_the_current_line_of_every_method() {
        List<SourceLine> methods = IntStream.range(0, 600)
                .mapToObj(i -> SourceLine.of(new StackTraceElement("Deep", "call" + i, "Deep.java", i), null))
                .toList();
        PathRecorder.Position position = new PathRecorder.Position();

        methods.forEach(method -> assertThat(position.replace(method, method)).isNull());

        methods.forEach(method -> assertThat(position.replace(method, null)).isSameAs(method));
    }
}
