package school;

import java.util.Locale;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An endpoint with two commits. A retry would complete it, but its error handler reports a success. */
@RestController
class Renewals {
    private final JdbcTemplate jdbc;

    Renewals(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @PostMapping("/renewal")
    void renew() {
        jdbc.update("update fee set paid = true");
        jdbc.update("update course set points = 5");
    }

    /** Like Spring MVC 6.2.2, mistakes a reset connection to the database for a client that has disconnected. */
    @ExceptionHandler
    ResponseEntity<Void> handle(DataAccessException e) {
        String message = String.valueOf(e.getMostSpecificCause().getMessage()).toLowerCase(Locale.ROOT);
        boolean hasClientLeft = message.contains("connection reset") || message.contains("broken pipe");
        return ResponseEntity.status(hasClientLeft ? 200 : 500).build();
    }
}
