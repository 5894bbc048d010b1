package school;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.when;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.asyncDispatch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;
import static school.RequestsModeTest.run;
import static school.RequestsModeTest.summary;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.junit.jupiter.web.SpringJUnitWebConfig;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** Tests which rows and requests the mode takes from a test. */
@Tag("live")
@Tag("rotated")
class CaptureTest {
    abstract static class Base {
        MockMvc mvc;

        @BeforeEach
        void connect(WebApplicationContext context) {
            mvc = MockMvcBuilders.webAppContextSetup(context).build();
        }
    }

    @SpringJUnitWebConfig(Hostel.class)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    static class WithJpa extends Base {
        @PersistenceContext
        EntityManager entities;

        @MockitoBean
        Hostel.Tariff tariff;

        @Test
        @Order(1)
        @Transactional
        void raisesRentOfUnflushedRoom() throws Exception {
            when(tariff.surcharge()).thenReturn(5);
            Hostel.Room room = new Hostel.Room();
            entities.persist(room);
            mvc.perform(post("/rooms/{id}/surcharge", room.id)).andExpect(status().isOk());
        }

        @Test
        @Order(2)
        void addsRoom() throws Exception {
            assertThat(entities.createQuery("from Room", Hostel.Room.class).getResultList())
                    .isEmpty();
            mvc.perform(post("/rooms")).andExpect(status().isOk());
        }

        @Test
        @Order(3)
        @Transactional
        void getsNoKeyTwice() {
            for (int count = 0; count < 20; count++) {
                entities.persist(new Hostel.Room());
            }
            assertThat(entities.createQuery("from Room", Hostel.Room.class).getResultList())
                    .hasSize(21);
        }
    }

    @SpringJUnitWebConfig(Campus.class)
    static class Handlers extends Base {
        @Test
        void praises() throws Exception {
            mvc.perform(post("/praise").with(request -> {
                request.addUserRole("TEACHER");
                return request;
            }));
        }

        @Test
        void respondsLater() throws Exception {
            mvc.perform(asyncDispatch(mvc.perform(post("/late")).andReturn())).andExpect(status().isOk());
        }

        @Test
        void postsToStaticResource() throws Exception {
            mvc.perform(post("/files/logo.png")).andExpect(status().is4xxClientError());
        }

        @Test
        void claps() throws Exception {
            mvc.perform(post("/claps").content("clap")).andExpect(status().isOk());
        }

        @Test
        void paysAsTenant() throws Exception {
            mvc.perform(post("/wallet").header("Tenant", "south")).andExpect(status().isOk());
        }

        @Test
        void writesThroughQuery() throws Exception {
            mvc.perform(post("/stored")).andExpect(status().isOk());
        }

        @Test
        void sendsRequestsThatAreNotReplayed() throws Exception {
            mvc.perform(post("/closed"));
            mvc.perform(post("/unknown"));
            mvc.perform(multipart("/upload").file("file", new byte[1]));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableWebMvc
    @RestController
    static class WebLayer {
        @Autowired
        Hostel.Tariff tariff;

        @PostMapping("/quotes")
        void quote() {
            tariff.surcharge();
        }
    }

    @SpringJUnitWebConfig(WebLayer.class)
    static class Mocked extends Base {
        @MockitoBean
        Hostel.Tariff tariff;

        @Test
        void quotes() throws Exception {
            mvc.perform(post("/quotes"));
        }
    }

    @AfterEach
    void clearProperty() {
        System.clearProperty("school.locks");
    }

    private static List<String> findings() throws IOException {
        return summary()
                .lines()
                .filter(line -> line.startsWith("Wrong data: a race of two requests "))
                .map(line -> line.replaceAll(".* requests | leaves .* in|\\.$", ""))
                .toList();
    }

    @Test
    void test_that_rolls_back_supplies_its_unflushed_rows_and_its_stubs() throws IOException {
        assertThat(run(WithJpa.class)).hasSize(1);
        assertThat(findings()).containsExactly("POST /rooms/{id}/surcharge room");
    }

    @Test
    void later_tests_find_the_rows_and_the_keys_that_they_expect() throws IOException {
        System.setProperty("school.locks", "true");

        assertThat(run(WithJpa.class)).isEmpty();
        assertThat(summary()).contains("checked 2 of 2 write endpoints").contains("3 passed");
    }

    @Test
    void each_kind_of_handler_is_raced_or_has_its_reason() throws IOException {
        run(Handlers.class);

        assertThat(findings())
                .containsExactlyInAnyOrder(
                        "POST /praise praise",
                        "POST /late late",
                        "POST /claps clap",
                        "POST /wallet db2.wallet",
                        "POST /stored stored");
        assertThat(summary())
                .contains(
                        "POST /closed: An interceptor stops",
                        "POST /upload: Multipart",
                        "Requests without a handler: The dispatcher rejects")
                .doesNotContain("POST /files");
    }

    @Test
    void correct_handlers_are_checked_without_a_finding() throws IOException {
        System.setProperty("school.locks", "true");

        assertThat(run(Handlers.class)).isEmpty();
        assertThat(summary()).contains("Ariadne checked 5 of ");
    }

    @Test
    void reason_names_the_mocks() throws IOException {
        run(Mocked.class);

        assertThat(summary()).contains("POST /quotes: Its test uses mocks instead of a database.");
    }
}
