package org.springframework.web.servlet;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import jakarta.servlet.http.Cookie;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.context.i18n.SimpleTimeZoneAwareLocaleContext;
import org.springframework.context.i18n.TimeZoneAwareLocaleContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.servlet.i18n.CookieLocaleResolver;

class CookieLocaleTest {
    private static final List<Locale> LOCALES = List.of(Locale.GERMANY, Locale.FRENCH, Locale.JAPAN, Locale.UK);
    private static final List<String> ZONES = List.of("GMT+01:00", "Asia/Tokyo", "America/New_York");

    @SimTest(strict = true)
    void concurrent_users_keep_their_own_locales(Sim sim) {
        sim.workload("app", () -> {
            CookieLocaleResolver resolver = newResolver();
            return id -> visit(resolver);
        });
        sim.run();
    }

    @SimTest(strict = true)
    void the_first_requests_may_be_concurrent(Sim sim) {
        sim.workload("app", id -> {
                    CookieLocaleResolver resolver = newResolver();
                    resolver.setLanguageTagCompliant(random(2) == 0);
                    race(() -> visit(resolver), () -> visit(resolver));
                })
                .threads(1);
        sim.run();
    }

    private static CookieLocaleResolver newResolver() {
        CookieLocaleResolver resolver = new CookieLocaleResolver("locale");
        resolver.setCookiePath("/shop");
        resolver.setCookieMaxAge(ofSeconds(3600));
        resolver.setRejectInvalidCookies(false);
        return resolver;
    }

    /** Chooses a locale, sends the resulting cookie back, and clears the locale. */
    private static void visit(CookieLocaleResolver resolver) {
        Locale locale = LOCALES.get(random(LOCALES.size()));
        TimeZone zone = random(2) == 0 ? null : TimeZone.getTimeZone(ZONES.get(random(ZONES.size())));
        MockHttpServletRequest first = random(2) == 0 ? request() : request(new Cookie("locale", "++"));
        assertThat(resolver.resolveLocale(first))
                .as("locale without a valid cookie")
                .isEqualTo(Locale.ITALY);

        MockHttpServletResponse response = new MockHttpServletResponse();
        resolver.setLocaleContext(first, response, new SimpleTimeZoneAwareLocaleContext(locale, zone));
        assertThat(resolver.resolveLocale(first))
                .as("locale in the same request")
                .isEqualTo(locale);
        Cookie cookie = response.getCookie("locale");
        assertThat(cookie.getPath()).as("cookie path").isEqualTo("/shop");
        assertThat(cookie.getMaxAge()).as("cookie lifetime").isEqualTo(3600);

        MockHttpServletRequest next = request(cookie);
        TimeZoneAwareLocaleContext context = (TimeZoneAwareLocaleContext) resolver.resolveLocaleContext(next);
        assertThat(context.getLocale()).as("locale in the next request").isEqualTo(locale);
        assertThat(context.getTimeZone()).as("time zone in the next request").isEqualTo(zone);

        MockHttpServletResponse cleared = new MockHttpServletResponse();
        resolver.setLocale(next, cleared, null);
        assertThat(resolver.resolveLocale(next)).as("locale after clearing").isEqualTo(Locale.ITALY);
        Cookie removal = cleared.getCookie("locale");
        assertThat(removal.getMaxAge() == 0 || removal.getValue().isEmpty())
                .as("the cleared cookie is expired or empty, with value '%s'", removal.getValue())
                .isTrue();
    }

    private static MockHttpServletRequest request(Cookie... cookies) {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.addPreferredLocale(Locale.ITALY);
        request.setCookies(cookies);
        return request;
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    /** Runs each action in its own thread, and waits for all of them. */
    private static void race(Runnable... actions) throws Exception {
        List<FutureTask<Void>> tasks = new ArrayList<>();
        for (Runnable action : actions) {
            FutureTask<Void> task = new FutureTask<>(action, null);
            tasks.add(task);
            new Thread(task).start();
        }
        for (FutureTask<Void> task : tasks) {
            task.get();
        }
    }
}
