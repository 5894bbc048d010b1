package library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.verify;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.redis.Redis;
import dev.ariadne.spring.SimulatedServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.client.RestClient;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@AutoConfigureMockMvc
@OnMachine(hangSeconds = 300)
class WebTest {
    @SimulatedServer
    static Postgres db;

    @SimulatedServer
    static Redis redis;

    @SimulatedServer
    static Kafka kafka;

    @Autowired
    Loans loans;

    @Autowired
    MockMvc mvc;

    @Autowired
    StringRedisTemplate cache;

    @Autowired
    KafkaTemplate<String, String> events;

    @MockitoBean
    Mailer mailer;

    @LocalServerPort
    int port;

    @BeforeAll
    static void addDatabase(Sim sim) {
        db = Postgres.on(sim, "db", Schema.resources("shelf.sql"));
    }

    @Test
    void the_usual_test_tools_work() throws Exception {
        loans.lend("ada");
        cache.opsForValue().set("reader", "ada");
        events.send("loans", "ada").get();

        verify(mailer).confirm("ada");
        mvc.perform(get("/copies")).andExpect(content().string("9"));
        assertThat(RestClient.create()
                        .get()
                        .uri("http://localhost:{port}/copies", port)
                        .retrieve()
                        .body(String.class))
                .isEqualTo("9");
        assertThat(redis.get("reader")).isEqualTo("ada");
        assertThat(kafka.values("loans")).containsExactly("ada");
    }
}
