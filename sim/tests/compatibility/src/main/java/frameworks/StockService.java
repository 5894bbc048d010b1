package frameworks;

import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** A Spring Boot service that serves HTTP with Tomcat and stores items in H2 through HikariCP. */
@SpringBootApplication
@RestController
public class StockService {
    private final JdbcTemplate database;

    StockService(JdbcTemplate database) {
        this.database = database;
        database.execute("create table if not exists stock (item varchar primary key)");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(StockService.class, arguments);
    }

    @PutMapping("/stock/{item}")
    void add(@PathVariable String item) {
        database.update("merge into stock values (?)", item);
        database.execute("checkpoint sync");
    }

    @GetMapping("/stock")
    List<String> items() {
        return database.queryForList("select item from stock order by item", String.class);
    }
}
