package school;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Bugs that could hide behind another finding or an excuse, and correct endpoints that resemble bugs. */
@RestController
class Registry {
    private final JdbcTemplate jdbc;
    private final boolean hasChanged = Boolean.getBoolean("school.changed");
    private final AtomicInteger promotions = new AtomicInteger();
    private final AtomicInteger raffles = new AtomicInteger();
    private final AtomicInteger expansions = new AtomicInteger();

    Registry(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    private int number(String query) {
        return jdbc.queryForList(query, Integer.class).get(0);
    }

    /** The first user gets the role 1, so a race creates two administrators. The role is part of the primary key. */
    @PostMapping("/users")
    void addUser() {
        int role = number("select count(*) from user_role") == 0 ? 1 : 2;
        jdbc.update("insert into user_role values (next value for ids, ?)", role);
    }

    /** A race duplicates the receipt. The changed version also loses an update at an earlier statement. */
    @PostMapping("/enrolment")
    void enrol() {
        if (hasChanged) {
            jdbc.update("update course set points = ?", number("select points from course") + 1);
        }
        if (number("select count(*) from receipt") == 0) {
            jdbc.update("insert into receipt values (1)");
        }
    }

    /** One of two additions is lost. In the changed version, the addition shrinks while Ariadne confirms that result. */
    @PostMapping("/promotion")
    void promote() {
        int addition = hasChanged && promotions.incrementAndGet() > 12 ? 1 : 2;
        jdbc.update("merge into seat values ('Ann')");
        jdbc.update("update course set points = ?", number("select points from course") + addition);
    }

    /** One of two additions is lost. In the changed version, each request adds another amount, so even the first serial runs differ. */
    @PostMapping("/raffle")
    void raffle() {
        int addition = hasChanged ? raffles.incrementAndGet() : 1;
        jdbc.update("merge into seat values ('Ann')");
        jdbc.update("update course set points = ?", number("select points from course") + addition);
    }

    /** One of two additions is lost. While Ariadne confirms that result, the request begins to add a course. */
    @PostMapping("/expansion")
    void expand() {
        jdbc.update("update course set points = ?", number("select points from course") + 1);
        if (expansions.incrementAndGet() > 11) {
            jdbc.update("merge into course values (2, 0)");
        }
    }

    /** Two receipts can get the same number. The changed version fixes that with a sequence, whose values differ between serial runs. */
    @PostMapping("/receipts")
    void addReceipt() {
        int next = number(hasChanged ? "select next value for ids" : "select count(*) + 1 from receipt");
        jdbc.update("insert into receipt values (?)", next);
    }

    /** The two writes are not atomic. The changed version only moves the second write to another thread. */
    @PostMapping("/invoice")
    void invoice() {
        if (jdbc.update("update fee set paid = true where not paid") == 0) {
            return;
        }
        Runnable receipt = () -> jdbc.update("insert into receipt values (9)");
        if (hasChanged) {
            new Thread(receipt).start();
        } else {
            receipt.run();
        }
    }

    /** A correct conditional update, which reports a conflict with the status 200. */
    @PostMapping("/form")
    String submit() {
        int points = number("select points from course");
        return jdbc.update("update course set points = ? where points = ?", points + 1, points) == 1
                ? "saved"
                : "try again";
    }

    /** The log may have gaps. */
    @PostMapping("/waiver")
    void waive() {
        jdbc.update("update fee set paid = true");
        try {
            jdbc.update("insert into audit_log values (1)");
        } catch (DataAccessException e) {
            // The waiver is valid without its entry.
        }
    }
}
