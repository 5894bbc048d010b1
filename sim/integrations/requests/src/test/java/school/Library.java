package school;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Endpoints whose races leave rows that are easy to misread. */
@RestController
class Library {
    private final JdbcTemplate jdbc;
    private final AtomicBoolean isLoanOpen = new AtomicBoolean();
    private final List<String> visits = new CopyOnWriteArrayList<>();
    private int races;

    Library(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** Toggles a flag, so that two racing requests count as one. */
    @PostMapping("/fee")
    void toggleFee() {
        boolean isPaid =
                jdbc.queryForList("select paid from fee", Boolean.class).get(0);
        jdbc.update("update fee set paid = ?", !isPaid);
    }

    /** Keeps a history in memory, so that each replay stores a longer one. The request has no race. */
    @PostMapping("/visits")
    void visit() {
        visits.add("\"Ann\"");
        jdbc.update("insert into note (course, details) values (1, ? format json)", visits.toString());
    }

    /** Two racing requests can get their numbers in any order. */
    @PostMapping("/catalogue")
    void addCourses() {
        jdbc.update("insert into course select max(id) + 1, 10 from course");
        jdbc.queryForList("select id from course");
        jdbc.update("insert into course select max(id) + 1, 20 from course");
    }

    /** One of two additions is lost. An unrelated job happens to run during the second race, which confirms the first one. */
    @PostMapping("/loans")
    void lend() {
        if (isLoanOpen.getAndSet(true) && ++races == 2) {
            new Thread(() -> jdbc.update("insert into receipt values (5)")).start();
        }
        int points =
                jdbc.queryForList("select points from course", Integer.class).get(0);
        jdbc.update("update course set points = ?", points + 1);
        isLoanOpen.set(false);
    }
}
