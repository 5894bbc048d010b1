package school;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Two endpoints share a worker, which the first exception ends permanently. Each job has two commits, so that exception leaves half of a job. */
@RestController
class Mailroom {
    private final JdbcTemplate jdbc;
    private final BlockingQueue<String> jobs = new LinkedBlockingQueue<>();

    Mailroom(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
        Thread worker = new Thread(this::work, "mailroom");
        worker.setDaemon(true);
        worker.start();
    }

    private void work() {
        try {
            while (true) {
                String job = jobs.take();
                jdbc.update("insert into receipt values (7)");
                jdbc.update(job);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @PostMapping("/letters")
    void sendLetter() {
        jdbc.update("insert into lesson (course) values (1)");
        jobs.add("update fee set paid = true");
    }

    @PostMapping("/parcels")
    void sendParcel() {
        jdbc.update("insert into lesson (course) values (1)");
        jobs.add("update course set points = points + 1");
    }
}
