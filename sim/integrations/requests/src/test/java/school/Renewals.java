package school;

import java.util.Locale;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A correct endpoint with two commits, which a retry completes. */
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

    /** Like Spring MVC 6.2.2, leaves the status at 200 if the message suggests that the client has disconnected. */
    @ExceptionHandler
    ResponseEntity<Void> handle(DataAccessException e) {
        String message = String.valueOf(e.getMostSpecificCause().getMessage()).toLowerCase(Locale.ROOT);
        boolean hasClientLeft = message.contains("connection reset") || message.contains("broken pipe");
        return ResponseEntity.status(hasClientLeft ? 200 : 500).build();
    }
}
