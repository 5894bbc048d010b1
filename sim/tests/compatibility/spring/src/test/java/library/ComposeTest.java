package library;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;

/** An ordinary test whose servers come from compose.yaml. */
@SpringBootTest(properties = "spring.docker.compose.skip.in-tests=false")
class ComposeTest {
    @Autowired
    Loans loans;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    StringRedisTemplate cache;

    @Test
    void uses_the_services_of_the_active_profiles() {
        assertThat(loans.copies()).isEqualTo("10");
        assertThat(jdbc.queryForObject(
                        "select current_database() || ' ' || current_setting('lock_timeout')", String.class))
                .isEqualTo("reader 7s");
        assertThat(cache.opsForValue().increment("visits")).isOne();
    }
}
