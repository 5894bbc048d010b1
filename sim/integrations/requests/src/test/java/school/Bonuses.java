package school;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Endpoints that are hard to check. The property {@code school.unstable} removes the hang, but makes the courses differ between equal runs. */
@RestController
class Bonuses {
    private final JdbcTemplate jdbc;
    private final boolean isUnstable = Boolean.getBoolean("school.unstable");
    private final AtomicInteger calls = new AtomicInteger();
    private final Semaphore ceremonies = new Semaphore(1);

    Bonuses(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** One of two additions is lost. */
    @PostMapping(path = "/bonus", params = "add")
    void add() {
        int points = jdbc.queryForList("select points from course where id = 1", Integer.class)
                .get(0);
        jdbc.update("update course set points = ? where id = 1", points + 1);
        if (isUnstable) {
            jdbc.update("insert into receipt values (0)");
            if (calls.incrementAndGet() % 2 == 0) {
                jdbc.update("merge into course values (2, 0)");
            }
        }
    }

    @PostMapping(path = "/bonus", params = "reset")
    void reset() {
        jdbc.update("update course set points = 0");
    }

    /** The second call hangs. */
    @PostMapping("/ceremony")
    void celebrate() throws InterruptedException {
        if (!isUnstable) {
            ceremonies.acquire();
        }
    }
}
