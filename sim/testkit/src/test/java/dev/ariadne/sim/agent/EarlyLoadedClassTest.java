package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.RealJvm;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.util.ExceptionUtils;

@Tag("live")
class EarlyLoadedClassTest {
    @Test
    void killed_thread_can_initialize_a_test_library_class_that_was_loaded_before_the_agent() throws Exception {
        assertThat(RealJvm.run(EarlyLoadedClassTest.class)).contains("usable: true");
    }

    public static void main(String[] arguments) throws ClassNotFoundException {
        Class.forName(ExceptionUtils.class.getName(), false, EarlyLoadedClassTest.class.getClassLoader());
        Plays.play(1, run -> {
            run.server("one", Sleeper.class);
            run.runFor(Duration.ofSeconds(1));
        });
        System.out.println(
                "usable: " + ExceptionUtils.readStackTrace(new Error("example")).contains("example"));
    }

    /** A future catches the error that unwinds a killed thread, and then calls {@code setException} on that thread. */
    public static final class Sleeper {
        private Sleeper() {}

        public static void main(String[] arguments) {
            Callable<Boolean> sleep = () -> new CountDownLatch(1).await(1, TimeUnit.HOURS);
            new FutureTask<>(sleep) {
                @Override
                protected void setException(Throwable thrown) {
                    ExceptionUtils.readStackTrace(thrown);
                }
            }.run();
        }
    }
}
