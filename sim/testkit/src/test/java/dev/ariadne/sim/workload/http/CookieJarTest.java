package dev.ariadne.sim.workload.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CookieJarTest {
    private static final URI PAGE = URI.create("http://www.shop.test/ui/cart");

    /** Is far from the real time, so that a test fails if the jar reads the real clock. */
    private static final Instant NOW = Instant.parse("2001-01-01T00:00:00Z");

    private final CookieJar jar = new CookieJar();

    private void put(String... headers) {
        List.of(headers).forEach(header -> jar.put(PAGE, header, NOW));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cart=1,2; Max-Age=600                             | http://www.shop.test/ui   | cart=1,2
            a = "x y" ; Version=1                             | http://www.shop.test/ui/a | a="x y"
            a=1                                               | http://www.shop.test/uix  | ''
            a=1; Path=/                                       | http://www.shop.test      | a=1
            a=1; Path=x                                       | http://www.shop.test/ui   | a=1
            a=1                                               | http://a.www.shop.test/ui | ''
            a=1; Domain=.SHOP.test                            | http://api.shop.test/ui   | a=1
            a=1; Domain=other.test                            | http://other.test/ui      | ''
            a=1; Secure                                       | http://www.shop.test/ui   | ''
            a=1; Secure                                       | https://www.shop.test/ui  | a=1
            a=1; Domain=; Expires=never                       | http://www.shop.test/ui   | a=1
            a=1; Max-Age=x; Expires=1 Jan 2000 00:00:00 GMT   | http://www.shop.test/ui   | ''
            a=1; Max-Age=60; Expires=1 Jan 2000 00:00:00 GMT  | http://www.shop.test/ui   | a=1
            a=1; Max-Age=99999999999999999999                 | http://www.shop.test/ui   | a=1
            a=1; Path=/ui/                                    | http://www.shop.test/ui   | ''
            a=1; Path=/ui/                                    | http://www.shop.test/ui/a | a=1
            a=1; Path=/x; Path=y                              | http://www.shop.test/ui   | a=1
            a=1; Path="/x"                                    | http://www.shop.test/ui   | a=1
            a=1; Domain=shop.test; Domain=.                   | http://api.shop.test/ui   | ''
            a=1; Domain=other.test; Domain=shop.test; Domain= | http://api.shop.test/ui   | a=1
            a=1; Domain=hop.test                              | http://www.shop.test/ui   | ''
            a=1; Max-Age=0; Max-Age=60; Max-Age=+0            | http://www.shop.test/ui   | a=1
            a=1; Expires=Thu, 31 Feb 2000 00:00:00 GMT        | http://www.shop.test/ui   | a=1
            a=1; Expires=1 Jan 1600 00:00:00 GMT              | http://www.shop.test/ui   | a=1
            a=1; Expires=1 Jan 2000 24:00:00 GMT              | http://www.shop.test/ui   | a=1
            a=1; Expires=1 Jan 69 00:00:00 GMT                | http://www.shop.test/ui   | a=1
            a=1; Expires=Thursday, 01-JANUARY-70 0:0:1 GMT    | http://www.shop.test/ui   | ''
            a=1; Expires=Sun Nov  6 08:49:37 1994; Expires=x  | http://www.shop.test/ui   | ''
            no pair                                           | http://www.shop.test/ui   | ''
            """)
    void cookie_is_sent_as_a_browser_would_send_it(String header, URI url, String expected) {
        put(header);

        assertThat(String.join("; ", jar.get(url, CookieMode.SCOPED, NOW))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://my_shop:8080/    | a=1                 | http://MY_SHOP/       | a=1
            http://a.my_shop/       | a=1; Domain=my_shop | http://bob@b.my_shop/ | a=1
            http://10.0.0.1/        | a=1; Domain=0.0.1   | http://10.0.0.1/      | ''
            http://[::1]:80/        | a=1                 | http://[::1]/         | a=1
            http://shop/a/b/?c=/d/e | a=1                 | http://shop/a/b       | a=1
            http://shop/a//         | a=1                 | http://shop/a         | ''
            """)
    void scope_depends_on_the_origin(URI origin, String header, URI url, String expected) {
        jar.put(origin, header, NOW);
        assertThat(String.join("; ", jar.get(url, CookieMode.SCOPED, NOW))).isEqualTo(expected);
    }

    @Test
    void deleted_cookie_loses_its_position() {
        put("a=1", "b=2", "a=; Max-Age=0", "a=3");
        assertThat(jar.get(PAGE, CookieMode.SCOPED, NOW)).containsExactly("b=2", "a=3");
    }

    @Test
    void names_are_case_sensitive_and_longer_paths_come_first() {
        put("id=1; Path=/", "ID=2; Path=/", "id=3; Path=/ui", "id=4; Path=/");

        assertThat(jar.get(PAGE, CookieMode.SCOPED, NOW)).containsExactly("id=3", "id=4", "ID=2");
        assertThat(jar.get(PAGE, CookieMode.ALL, NOW)).containsExactly("id=4", "ID=2");
    }

    @Test
    void cookies_expire_by_the_given_time() {
        put("a=1; Max-Age=60", "b=2; Expires=Mon, 01 Jan 2001 00:02:00 GMT", "c=3", "c=; Max-Age=0");

        assertThat(jar.get(PAGE, CookieMode.SCOPED, NOW.plusSeconds(59))).containsExactly("a=1", "b=2");
        assertThat(jar.get(PAGE, CookieMode.SCOPED, NOW.plusSeconds(61))).containsExactly("b=2");
        assertThat(jar.get(PAGE, CookieMode.SCOPED, NOW.plusSeconds(121))).isEmpty();
    }
}
