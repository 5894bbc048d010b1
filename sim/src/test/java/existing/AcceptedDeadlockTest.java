package existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
@Tag("rotated")
class AcceptedDeadlockTest {
    private static final String AUDITS = "existing.audits";

    static class Bank {
        private final Object accounts = new Object();
        private final Object journal = new Object();
        private int calls;

        void debit() {
            synchronized (accounts) {
                synchronized (journal) {
                    calls++;
                }
            }
        }

        void audit() {
            synchronized (accounts) {
                synchronized (journal) {
                    calls++;
                }
            }
        }

        @Test
        void works() throws InterruptedException {
            Thread other = new Thread(Boolean.getBoolean(AUDITS) ? this::audit : this::debit);
            other.start();
            synchronized (journal) {
                synchronized (accounts) {
                    calls++;
                }
            }
            other.join();
            assertThat(calls).isEqualTo(2);
        }
    }

    private static String run(Path top, String option) throws Exception {
        return SuiteRuns.inProject(top, List.of(Bank.class), "sim.all=true sim.seeds=60 sim.shrink=0" + option)
                .toString();
    }

    @Test
    void an_accepted_deadlock_does_not_hide_another_one(@TempDir Path top) throws Exception {
        assertThat(run(top, " sim.accept=true")).contains("Accepted in");
        assertThat(run(top, "")).contains("Accepted in");
        System.setProperty(AUDITS, "true");
        try {
            assertThat(run(top, "")).contains("Deadlock").doesNotContain("Accepted in");
        } finally {
            System.clearProperty(AUDITS);
        }
    }
}
