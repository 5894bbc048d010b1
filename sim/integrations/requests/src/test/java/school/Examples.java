package school;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.math.BigInteger;
import java.security.PrivilegedExceptionAction;
import javax.security.auth.Subject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit.jupiter.web.SpringJUnitWebConfig;
import org.springframework.test.web.servlet.RequestBuilder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.context.WebApplicationContext;

/** Ordinary tests of the {@link School}. */
final class Examples {
    private Examples() {}

    @SpringJUnitWebConfig(School.class)
    abstract static class Base {
        @Autowired
        WebApplicationContext context;

        @Autowired
        JdbcTemplate jdbc;

        int send(RequestBuilder request) throws Exception {
            return MockMvcBuilders.webAppContextSetup(context)
                    .build()
                    .perform(request)
                    .andReturn()
                    .getResponse()
                    .getStatus();
        }

        @BeforeEach
        void createTables() {
            jdbc.execute("""
                    drop table if exists note, lesson, course, seat, fee, receipt;
                    create table course (id int primary key, points int);
                    create table lesson (id int generated always as identity primary key, course int);
                    create table note (id int generated always as identity primary key, course int references course,
                        token uuid, written timestamp with time zone, details json, picture blob, pages int array);
                    create table seat (student varchar primary key);
                    create table fee (paid boolean);
                    create table receipt (cents int);
                    insert into course values (1, 0);
                    insert into fee values (false);
                    """);
        }
    }

    static class Points extends Base {
        @Test
        void adds() throws Exception {
            assertThat(send(post("/points/1"))).isEqualTo(200);
        }
    }

    static class All extends Points {
        @Test
        void addsAgain() throws Exception {
            send(post("/points/1"));
        }

        @Test
        void fillsSeats() throws Exception {
            send(post("/seats").content("Ann"));
            send(post("/seats").content("Bob"));
            assertThat(send(post("/seats").content("Cy"))).isEqualTo(409);
        }

        @Test
        void addsLesson() throws Exception {
            send(post("/courses/1/lessons"));
        }

        @Test
        void addsNotes() throws Exception {
            send(post("/courses/1/notes"));
        }

        @Test
        @Transactional
        void deletes() throws Exception {
            send(delete("/courses/1"));
        }

        @Test
        void pays() throws Exception {
            send(post("/payment"));
        }

        @Test
        void opens() throws Exception {
            send(post("/opening"));
        }
    }

    /** The clock of a machine stands still while a thread computes. */
    static class WithClock extends Base {
        @Test
        void adds() throws Exception {
            send(post("/points/1"));
            long start = System.currentTimeMillis();
            assertThat(BigInteger.valueOf(7).pow(60_000).toString()).isNotEmpty();
            assertThat(System.currentTimeMillis()).isGreaterThan(start + 1);
        }
    }

    /** The replays of the first vote use up the votes, which the service counts in memory. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Disturbed extends Points {
        @Test
        void votes() throws Exception {
            send(post("/votes"));
        }

        @Test
        void votesAndPays() throws Exception {
            assertThat(send(post("/votes"))).isEqualTo(200);
            send(post("/payment"));
        }
    }

    /** The second test sends its request only after the first test. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class Dependent extends Base {
        private boolean isOpen;

        @Test
        void opens() throws Exception {
            isOpen = send(post("/opening")) == 200;
        }

        @Test
        void thenAdds() throws Exception {
            if (isOpen) {
                send(post("/points/1"));
            }
        }
    }

    @ContextConfiguration(classes = Mailroom.class)
    static class Mail extends Base {
        @Test
        void sendsLetter() throws Exception {
            send(post("/letters"));
        }

        @Test
        void sendsParcel() throws Exception {
            send(post("/parcels"));
        }
    }

    @ContextConfiguration(classes = Bonuses.class)
    static class Bonus extends Base {
        @Test
        void adds() throws Exception {
            send(post("/bonus?add=1"));
            send(post("/ceremony"));
        }
    }

    @ContextConfiguration(classes = Office.class)
    static class WithSubject extends Base {
        @Test
        void signs() throws Exception {
            PrivilegedExceptionAction<Integer> request = () -> send(post("/signatures"));
            assertThat(Subject.doAs(new Subject(), request)).isEqualTo(200);
        }
    }

    @ContextConfiguration(classes = Office.class)
    static class Costly extends Base {
        @Test
        void reports() throws Exception {
            send(post("/reports"));
        }
    }

    @ContextConfiguration(classes = Library.class)
    static class Misleading extends Base {
        @Test
        void togglesFee() throws Exception {
            send(post("/fee"));
        }

        @Test
        void lends() throws Exception {
            send(post("/loans"));
        }
    }

    @ContextConfiguration(classes = Library.class)
    static class Varying extends Base {
        @Test
        void visits() throws Exception {
            send(post("/visits"));
        }

        @Test
        void addsCourses() throws Exception {
            send(post("/catalogue"));
        }
    }

    @ContextConfiguration(classes = Registry.class)
    static class Excusable extends Base {
        @Test
        void addsUser() throws Exception {
            jdbc.execute("create sequence if not exists ids; drop table if exists user_role;"
                    + " create table user_role (user_id int, role_id int, primary key (user_id, role_id))");
            send(post("/users"));
        }

        @Test
        void submits() throws Exception {
            send(post("/form"));
        }

        @Test
        void waives() throws Exception {
            jdbc.execute("drop table if exists audit_log; create table audit_log (n int)");
            send(post("/waiver"));
        }
    }

    @ContextConfiguration(classes = Registry.class)
    static class Enrolment extends Base {
        @Test
        void enrols() throws Exception {
            send(post("/enrolment"));
        }
    }

    @ContextConfiguration(classes = Renewals.class)
    static class Renewal extends Base {
        @Test
        void renews() throws Exception {
            send(post("/renewal"));
        }
    }

    static class WithoutContext {
        @Test
        void passes() {
            assertThat(post("/renewal")).isNotNull();
        }
    }

    static class WithoutDatabase {
        @Test
        void fails() {
            throw new IllegalStateException("the database is missing");
        }
    }

    @ContextConfiguration(classes = Registry.class)
    static class Promotion extends Base {
        @Test
        void promotes() throws Exception {
            send(post("/promotion"));
        }
    }

    @ContextConfiguration(classes = Registry.class)
    static class Raffle extends Base {
        @Test
        void raffles() throws Exception {
            send(post("/raffle"));
        }
    }

    @ContextConfiguration(classes = Registry.class)
    static class Receipts extends Base {
        @Test
        void addsReceipt() throws Exception {
            jdbc.execute("create sequence if not exists ids");
            send(post("/receipts"));
        }
    }

    @ContextConfiguration(classes = Registry.class)
    static class Invoice extends Base {
        @Test
        void invoices() throws Exception {
            send(post("/invoice"));
        }
    }

    @ContextConfiguration(classes = Registry.class)
    static class InMemory extends Base {
        @Test
        void expands() throws Exception {
            send(post("/expansion"));
        }

        @Test
        void takesTicket() throws Exception {
            send(post("/tickets"));
        }

        @Test
        void votes() throws Exception {
            send(post("/votes"));
        }
    }
}
