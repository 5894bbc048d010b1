package school;

import static org.assertj.core.api.Assertions.assertThat;
import static school.RequestsModeTest.run;
import static school.RequestsModeTest.summary;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
@Tag("rotated")
class BackgroundWorkTest {
    @AfterEach
    void clearProperty() {
        System.clearProperty("school.locks");
    }

    @Test
    void lost_update_of_a_listener_and_lost_and_repeated_events_are_found() throws IOException {
        run(PostroomExamples.class);

        assertThat(summary().lines().filter(line -> line.startsWith("Wrong data")))
                .containsExactlyInAnyOrder(
                        "Wrong data: a race of two requests POST /parcels leaves wrong values in shelf.",
                        "Wrong data: a race of two requests POST /stamps leaves wrong values in stamp.",
                        "Wrong data: a lost response to a commit of POST /letters leaves too few rows in mailbox and wrong values in publication.",
                        "Wrong data: a lost response to a commit of POST /bills leaves extra rows in mishap and wrong values in account, outbox.");
    }

    @Test
    void retries_and_error_handlers_of_a_correct_service_are_not_findings() throws IOException {
        System.setProperty("school.locks", "true");

        assertThat(run(PostroomExamples.class)).isEmpty();
        assertThat(summary())
                .contains(
                        "The rows of pulse are not compared",
                        "the service does not store the background work",
                        "the background work has recorded a further attempt");
    }
}
