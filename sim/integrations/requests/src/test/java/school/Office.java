package school;

import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.thread.SimThread;
import java.security.AccessController;
import java.time.Duration;
import java.util.Objects;
import javax.security.auth.Subject;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Endpoints with special needs. */
@RestController
class Office {
    private final JdbcTemplate jdbc;

    Office(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @PostMapping("/signatures")
    @SuppressWarnings("removal") // JDK 17 has no other way to find the subject
    void sign() throws ReflectiveOperationException {
        Objects.requireNonNull(
                Runtime.version().feature() == 17
                        ? Subject.getSubject(AccessController.getContext())
                        : Subject.class.getMethod("current").invoke(null));
        jdbc.update("insert into receipt values (3)");
    }

    /** Uses a real CPU-second, on a computer of any speed. */
    @PostMapping("/reports")
    void report() {
        SimThread.simulate(() -> {
            Duration end = Deadline.cpuTime().plusSeconds(1);
            while (Deadline.cpuTime().compareTo(end) < 0) {
                Thread.onSpinWait();
            }
        });
        jdbc.update("insert into receipt values (4)");
    }
}
