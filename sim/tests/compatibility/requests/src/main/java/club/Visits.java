package club;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts visits, and loses one of two concurrent visits. */
@RestController
class Visits {
    private final JdbcTemplate jdbc;

    Visits(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @PostMapping("/visits")
    void add() {
        int visits = jdbc.queryForObject("select visits from club", Integer.class);
        jdbc.update("update club set visits = ?", visits + 1);
    }
}
