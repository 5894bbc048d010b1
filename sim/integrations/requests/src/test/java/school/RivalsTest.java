package school;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static school.RequestsModeTest.run;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@Tag("live")
@Tag("rotated")
class RivalsTest {
    /** The service never reads its bookings, so they resemble a log. */
    @RestController
    static class Theatre {
        private final JdbcTemplate jdbc;
        private final boolean isFixed = Boolean.getBoolean("school.locks");

        Theatre(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            jdbc.execute("""
                    drop table if exists play, booking;
                    create table play (id int primary key, free int) as values (1, 1);
                    create table booking (id int generated always as identity primary key, guest varchar);
                    """);
        }

        @PostMapping("/bookings")
        ResponseEntity<String> book(@RequestBody String guest) {
            int free = jdbc.queryForList("select free from play", Integer.class).get(0);
            if (free == 0
                    || jdbc.update("update play set free = ?" + (isFixed ? " where free > 0" : ""), free - 1) == 0) {
                return ResponseEntity.status(Integer.getInteger("school.status", 409))
                        .body("sold out");
            }
            jdbc.update("insert into booking (guest) values (?)", guest);
            return ResponseEntity.ok("booked");
        }
    }

    @ContextConfiguration(classes = Theatre.class)
    static class LastSeat extends Examples.Base {
        @Test
        void books() throws Exception {
            send(post("/bookings").content("Ann"));
            send(post("/bookings").content("Bob"));
        }
    }

    @ContextConfiguration(classes = Theatre.class)
    static class OneGuest extends Examples.Base {
        @Test
        void books() throws Exception {
            send(post("/bookings").content("Ann"));
        }
    }

    @ContextConfiguration(classes = Library.class)
    static class DoubleClick extends Examples.Base {
        @Test
        void toggles() throws Exception {
            send(post("/fee").header("X-Request-Id", "1").param("_csrf", "first"));
            send(post("/fee").header("X-Request-Id", "2").param("_csrf", "second"));
        }
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty("school.status");
        System.clearProperty("school.locks");
    }

    @Test
    void second_booking_of_the_last_seat_is_found() {
        assertThat(String.join("\n", run(LastSeat.class)))
                .contains("a race of two requests POST /bookings leaves extra rows in booking");
    }

    @Test
    void second_booking_by_a_copy_is_found_although_the_rejection_has_the_status_200() {
        System.setProperty("school.status", "200");

        assertThat(String.join("\n", run(OneGuest.class)))
                .contains("a race of two requests POST /bookings leaves extra rows in booking");
    }

    @Test
    void toggles_that_differ_only_in_their_tokens_may_count_once() {
        assertThat(run(DoubleClick.class)).isEmpty();
    }

    @Test
    void conditional_update_prevents_the_second_booking() {
        System.setProperty("school.status", "200");
        System.setProperty("school.locks", "true");

        assertThat(String.join("\n", run(LastSeat.class))).doesNotContain("a race of");
    }
}
