package existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Ordinary tests without threads whose results depend on their order, or on the zone, the locale, the date or random numbers. */
final class Dependent {
    private static String unit = "m";
    private static int contexts;

    private Dependent() {}

    static class Victim {
        @Test
        void expects_the_default_unit() {
            assertThat(unit).isEqualTo("m");
        }

        @Test
        void is_unrelated() {}
    }

    static class Polluter {
        @Test
        void changes_the_unit() {
            unit = "ft";
        }

        @Test
        void is_harmless() {}
    }

    static class NeedsPolluter {
        @Test
        void expects_feet() {
            assertThat(unit).isEqualTo("ft");
        }
    }

    /** In each order, one of these methods comes first. */
    static class Unordered {
        private static boolean isUsed;

        @Test
        void first_user() {
            assertThat(isUsed).isFalse();
        }

        @Test
        void second_user() {
            isUsed = true;
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Steps {
        @Test
        void a_starts_the_context() {
            assertThat(++contexts).isOne();
        }

        @Test
        void b_finds_the_context() {
            assertThat(contexts).isOne();
        }
    }

    static class Surroundings {
        @Test
        void assumes_that_the_epoch_is_in_1970() {
            assertThat(Instant.EPOCH.atZone(ZoneId.systemDefault()).getYear()).isEqualTo(1970);
        }

        @Test
        void assumes_a_dotted_i() {
            assertThat("TITLE".toLowerCase(Locale.getDefault())).isEqualTo("title");
        }

        @Test
        void assumes_that_every_year_has_this_day() {
            LocalDate today = LocalDate.now(ZoneId.systemDefault());
            assertThat(today.plusYears(1).getDayOfMonth()).isEqualTo(today.getDayOfMonth());
        }

        @Test
        void assumes_that_a_die_shows_no_six() {
            assertThat(new Random().nextInt(6)).isLessThan(5);
        }
    }

    static class TwoCauses {
        @Test
        void assumes_a_dotted_i_and_the_epoch_in_1970() {
            assertThat("I".toLowerCase(Locale.getDefault())
                            + Instant.EPOCH.atZone(ZoneId.systemDefault()).getYear())
                    .isEqualTo("i1970");
        }
    }

    static class TwoAssertions {
        @Test
        void fails_at_either_statement() {
            int die = new Random().nextInt(6);
            assertThat(die).isNotEqualTo(0);
            assertThat(die).isLessThan(5);
        }
    }

    static class Midnight {
        @Test
        void reads_the_date_twice() throws InterruptedException {
            Thread.sleep(1_234);
            LocalDate first = LocalDate.now(ZoneId.systemDefault());
            assertThat(LocalDate.now(ZoneId.systemDefault())).isEqualTo(first);
        }
    }

    static class Observer {
        @Test
        void sees_the_conditions() {
            assertThat(ZoneId.systemDefault() + " " + Locale.getDefault() + " " + LocalDate.now(ZoneId.of("UTC")))
                    .isEqualTo(System.getProperty("existing.expected"));
        }
    }
}
