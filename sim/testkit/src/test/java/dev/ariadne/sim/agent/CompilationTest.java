package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import programs.Synchronizing;

/** Checks that HotSpot's client compiler accepts rewritten code. A method that it rejects stays in the interpreter without any message. */
@Tag("live")
@Tag("rotated")
class CompilationTest {
    @Test
    void initialization_checks_and_synchronized_code_are_compiled() throws Exception {
        String log = RealJvm.run(
                CompilationTest.class,
                "-Xcomp",
                "-XX:+PrintCompilation",
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=compileonly,programs.Synchronizing::*",
                "-XX:CompileCommand=compileonly,java.util.concurrent.ConcurrentHashMap::putVal",
                "-XX:CompileCommand=compileonly,java.io.CharArrayWriter::toString",
                "-XX:CompileCommand=compileonly,java.util.Observable::countObservers");

        assertThat(log)
                .contains("$ariadne$check", "::inBlock", "::inMethod", "::putVal", "::toString", "::countObservers");
        assertThat(log.lines().filter(line -> line.contains("COMPILE SKIPPED") && !line.contains("Jvmti")))
                .isEmpty();
    }

    public static void main(String[] arguments) {
        assertThat(ProgramRun.of(Synchronizing.class).output()).isEmpty();
    }
}
