package library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Loans {
    private final JdbcTemplate jdbc;
    private final Mailer mailer;

    Loans(JdbcTemplate jdbc, Mailer mailer) {
        this.jdbc = jdbc;
        this.mailer = mailer;
    }

    /** Lends a copy to a reader. A repeated call has no effect. */
    @Transactional
    public void lend(String reader) {
        if (jdbc.update("insert into loan values (?) on conflict do nothing", reader) == 1) {
            jdbc.update("update shelf set copies = copies - 1");
            mailer.confirm(reader);
        }
    }

    @GetMapping("/copies")
    public String copies() {
        return jdbc.queryForObject("select copies from shelf", String.class);
    }
}
