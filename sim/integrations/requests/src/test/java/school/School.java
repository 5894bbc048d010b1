package school;

import static org.springframework.http.HttpStatus.CONFLICT;

import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** A service with data races. The property {@code school.locks} fixes them. */
@Configuration(proxyBeanMethods = false)
@EnableWebMvc
class School {
    @Bean
    DataSource dataSource(@Value("${school.url:jdbc:h2:mem:school;DB_CLOSE_DELAY=-1}") String url) {
        return new DriverManagerDataSource(url);
    }

    @Bean
    JdbcTemplate jdbc(DataSource source) {
        return new JdbcTemplate(source);
    }

    @Bean
    PlatformTransactionManager transactions(DataSource source) {
        return new DataSourceTransactionManager(source);
    }

    @Bean
    CacheManager caches() {
        return new ConcurrentMapCacheManager("opened");
    }

    @Configuration(proxyBeanMethods = false)
    @RestController
    static class Courses {
        private final JdbcTemplate jdbc;
        private final TransactionTemplate transaction;
        private final Cache opened;
        private final boolean locks = Boolean.getBoolean("school.locks");
        private final AtomicInteger tickets = new AtomicInteger(1);
        private final AtomicInteger votes = new AtomicInteger(9);

        Courses(JdbcTemplate jdbc, PlatformTransactionManager transactions, CacheManager caches) {
            this.jdbc = jdbc;
            transaction = new TransactionTemplate(transactions);
            opened = Objects.requireNonNull(caches.getCache("opened"));
        }

        private void require(boolean condition) {
            if (!condition) {
                throw new ResponseStatusException(CONFLICT);
            }
        }

        private int pointsOf(int course) {
            return jdbc
                    .queryForList(
                            "select points from course where id = ?" + (locks ? " for update" : ""),
                            Integer.class,
                            course)
                    .stream()
                    .findFirst()
                    .orElseThrow(() -> new ResponseStatusException(CONFLICT));
        }

        private int count(String rows) {
            return jdbc.queryForList("select 1 from " + rows).size();
        }

        /** Without the lock, one of two additions is lost. */
        @PostMapping("/points/{course}")
        void addPoint(@PathVariable("course") int course) {
            transaction.executeWithoutResult(
                    any -> jdbc.update("update course set points = ? where id = ?", pointsOf(course) + 1, course));
        }

        /** Without the lock, two students can both get the last of two seats. */
        @PostMapping("/seats")
        void enrol(@RequestBody String student) {
            transaction.executeWithoutResult(any -> {
                pointsOf(1);
                require(count("seat") < 2);
                jdbc.update("merge into seat key (student) values (?)", student);
            });
        }

        /** Without the lock, a lesson can outlive its course. */
        @PostMapping("/courses/{id}/lessons")
        void addLesson(@PathVariable("id") int course) {
            transaction.executeWithoutResult(any -> {
                pointsOf(course);
                jdbc.update("insert into lesson (course) values (?)", course);
            });
        }

        /** A foreign key protects the note, although H2 does not enforce it in a race. The note has values of many kinds. */
        @PostMapping("/courses/{id}/notes")
        void addNote(@PathVariable("id") int course) {
            transaction.executeWithoutResult(any -> jdbc.update(
                    "insert into note values (default, ?, ?, now(), ? format json, X'00ff', array[1, 2])",
                    course,
                    UUID.randomUUID(),
                    "{\"millis\": " + System.currentTimeMillis() + "}"));
        }

        @DeleteMapping("/courses/{id}")
        void delete(@PathVariable("id") int course) {
            transaction.executeWithoutResult(any -> {
                pointsOf(course);
                jdbc.update("delete from lesson where course = ?", course);
                jdbc.update("delete from course where id = ?", course);
            });
        }

        /** Without a common transaction, a failure can leave a paid fee without its receipt. */
        @PostMapping("/payment")
        void pay() {
            Runnable steps = () -> {
                require(jdbc.update("update fee set paid = true where not paid") == 1);
                jdbc.update("insert into receipt values (25)");
            };
            if (locks) {
                transaction.executeWithoutResult(any -> steps.run());
            } else {
                steps.run();
            }
        }

        @PostMapping("/opening")
        void open() {
            require(opened.putIfAbsent("course", true) == null);
            jdbc.update("insert into receipt values (0)");
        }

        @PostMapping("/tickets")
        void takeTicket() {
            require(tickets.getAndDecrement() > 0);
            jdbc.update("insert into receipt values (1)");
        }

        @PostMapping("/votes")
        void vote() {
            require(votes.getAndDecrement() > 0);
            jdbc.update("insert into receipt values (2)");
        }
    }
}
