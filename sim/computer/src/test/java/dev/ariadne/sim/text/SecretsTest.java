package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db/app?user=bob&password=%s&ssl=true",
                "jdbc:sqlserver://db;PWD=%s;encrypt=true",
                "amqp://bob:%s@broker:5672/",
                "redis://:%s@cache",
                "GET /a?access_token=%s HTTP/1.1\\r\\nHost: a",
                "GET /a;jsessionid=%s HTTP/1.1",
                "Host: a\\r\\nauthorization: Bearer %s\\r\\nAccept: */*",
                "Proxy-Authorization: Basic %s",
                "\\nX-API-Key: %s\\r\\n",
                "{Authorization=[Bearer %s], Accept=[a]}",
                "cookie: a=%s; JSESSIONID=%s\\r\\n",
                "Set-Cookie: id=%s; Path=/; HttpOnly",
                "{\"user\": \"bob\", \"password\": \"%s\", \"refreshToken\":\"%s\"}",
                "post(\"/login\", \"{\\\"clientSecret\\\":\\\"%s\\\"}\")",
                "<wsse:Password>%s</wsse:Password>",
                "<Password Type=\"text\">%s</Password>",
                "name=\"password\"\r\n\r\n%s\r\n--x",
                "Login[user=bob, password=%s]",
                "update users set password = '%s' where id = 1",
                "-Daws.secretAccessKey=%s -Ddb.pass=%s",
                "rejected Bearer %s."
            })
    void credential_is_masked_in_its_place(String template) {
        assertThat(Secrets.mask(template.replace("%s", "k3Jx+9/Tq_w"))).isEqualTo(template.replace("%s", "***"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JWT %s", "Api-Key %s", "%s", "Digest username=\"bob\", response=\"%s\""})
    void authorization_is_masked_with_any_scheme(String value) {
        assertThat(Secrets.mask("Authorization: " + value.formatted("k3Jx9Tq_w") + "\r\nAccept: */*"))
                .doesNotContain("k3Jx")
                .endsWith("Accept: */*");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "write with token=34, session=7 and sessionid: 0x1000a",
                "invalid token: expired",
                "/etc/passwd: No such file",
                "LoginTest.wrong_password: 100 seeds passed",
                "at ResetPassword.java:31, http://auth:8080/login",
                "Idempotency-Key: 5d1c-77aa, key=user/17, bypass=a1b2c3, token_type=Bearer",
                "String token = login(\"password=\" + password);",
                "header(\"Authorization\", \"Bearer {token}\")",
                "mvn test -Ddb.pass=\"$DB_PASS\" -Dskip.auth=true",
                "where password = ? and token=$1",
                "mailto:bob@example.org http://shop:80?to=bob@example.org"
            })
    void evidence_stays_readable(String text) {
        assertThat(Secrets.mask(text)).isEqualTo(text);
    }

    @Test
    void learned_value_is_masked_in_every_form_and_on_both_sides_of_a_cut() {
        Random random = new Random(1);
        String alphabet = "abcXYZ019 \"\\&%+/=<'@:é";
        for (int i = 0; i < 300; i++) {
            StringBuilder built = new StringBuilder("q7");
            random.ints(16, 0, alphabet.length()).forEach(index -> built.append(alphabet.charAt(index)));
            String secret = built + "z";
            List<String> forms = List.of(StrictJson.escape(secret), URLEncoder.encode(secret, UTF_8), secret);
            switch (i % 4) {
                case 0 -> Secrets.learn("{\"password\":\"" + forms.get(0) + "\"}");
                case 1 -> Secrets.learn("user=bob&password=" + forms.get(1));
                case 2 -> Secrets.learn("db.pass", secret);
                default ->
                    Secrets.learn(
                            "Authorization",
                            "Basic " + Base64.getEncoder().encodeToString(("bob:" + secret).getBytes(UTF_8)));
            }
            for (String form : forms) {
                assertThat(Secrets.mask("no (" + form + ")")).as(secret).isEqualTo("no (***)");
                assertThat(Secrets.mask(form.substring(0, 7) + "..." + form.substring(11)))
                        .as(secret)
                        .isEqualTo("***...***");
            }
        }
    }

    @Test
    void common_word_is_masked_only_in_its_place() {
        Secrets.learn("X-Api-Key", "sesame");
        assertThat(Secrets.mask("open sesame; X-Api-Key: sesame")).isEqualTo("open sesame; X-Api-Key: ***");
    }

    @Test
    void names_of_tests_and_ids_of_operations_stay_readable() {
        Secrets.keepReadable("HorseTest.correct_horse");
        Secrets.keepReadable("rider-");
        Secrets.learn("password=correct_horse&session=rider-17");
        assertThat(Secrets.mask("-Dtest=HorseTest#correct_horse rider-17")).doesNotContain("***");
    }

    @Test
    void forgetting_old_tokens_keeps_the_settings() {
        KnownValues known = new KnownValues();
        known.add("setting-1");
        known.pin();
        for (int i = 100_000; i < 130_000; i++) {
            known.add("t" + i);
        }
        assertThat(known.mask("setting-1 t100000 t129999")).isEqualTo("*** t100000 ***");
    }

    @Test
    void any_text_can_be_masked_and_masking_it_again_changes_nothing() {
        Random random = new Random(2);
        String[] pieces = "password|token|cookie|Bearer |Basic |a1|=|: |\"|\\|'|>|</|;|://|@|[| |\n".split("\\|", -1);
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(8, 0, pieces.length).forEach(index -> text.append(pieces[index]));
            String masked = Secrets.mask(text.toString());
            assertThat(Secrets.mask(masked)).as(text.toString()).isEqualTo(masked);
        }
        assertThat(Secrets.mask("{\"token\":\"" + "a\\n".repeat(100_000) + "\"}"))
                .isEqualTo("{\"token\":\"***\"}");
    }
}
