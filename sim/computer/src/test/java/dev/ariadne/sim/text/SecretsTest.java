package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.html.HtmlEscapers;
import com.google.common.primitives.Bytes;
import com.google.gson.Gson;
import dev.ariadne.sim.text.KnownValues.Value;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    private static String starred(String text) {
        return Masks.MASK.matcher(Secrets.mask(text)).replaceAll("***");
    }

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
        assertThat(starred(template.replace("%s", "k3Jx+9/Tq_w"))).isEqualTo(template.replace("%s", "***"));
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
                case 2 -> Secrets.learnSetting("db.pass", secret);
                default ->
                    Secrets.learn(
                            "Authorization",
                            "Basic " + Base64.getEncoder().encodeToString(("bob:" + secret).getBytes(UTF_8)));
            }
            for (String form : forms) {
                assertThat(starred("no (" + form + ")")).as(secret).isEqualTo("no (***)");
                assertThat(starred(form.substring(0, 7) + "..." + form.substring(11)))
                        .as(secret)
                        .isIn("***...***", "***"); // the dots can also stand for bytes of the secret
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Zq81-maps-7Kd0x4Tm",
                "Summer2024",
                "Passw0rd",
                "hunter2hunter2",
                "Tr0ub4dor&3",
                "correct-horse-battery-staple",
                "purple monkey dishwasher again",
                "CorrectHorseBatteryStaple",
                "qzjxkvbwpmtr",
                "xkqp-zrmt-vwbn-hjdf",
                "4111111111111111",
                "4000-0566-5566-5556",
                "9f86d081884c7d659a2feaa0c55ad015",
                "0b7e1f6a-52c3-4d8e-9a41-7c2f5d3e8b90",
                "hT3kQx9vLm2Rw/P7ZcNd4/yB8sJf6Ga1UeVo5XiK0",
                "/r8Kd02LxQw7/Vb52n9RwHs63c1Yp+a==",
                "SG.u7Hq2Lx9Tz.Bv4Nc8Km1Wd6Rf3Yp",
                "admin:opensesame",
                "7KQ2M.X9D4F.P3W8Z.R6T1B",
                "k9x2m.q7w4z",
                "s.qzkxvbwmtrpljd",
                "https://push.test/qzkxvbwmtrplj",
                "/k9Zq-X7pLm2_vB8/Tn4Rw6YcD1",
                "größe-Ünï-42x7ß",
                "https://hooks.chat.test/services/T0A1B2C3D/m4Xc7Vn1Qa8Zs5Dw"
            })
    void long_value_of_any_setting_is_masked_in_every_encoding(String value) {
        Secrets.learnSetting("REGION", value);
        byte[] bytes = value.getBytes(UTF_8);
        String inUrl = URLEncoder.encode(value, UTF_8);
        for (String form : List.of(
                value,
                inUrl,
                URLEncoder.encode(inUrl.replace("+", "%20"), UTF_8),
                new Gson().toJson(value).replace("\"", "").replace("/", "\\/"),
                HtmlEscapers.htmlEscaper().escape(value),
                HexFormat.of().formatHex(bytes),
                HexFormat.ofDelimiter(" ").withUpperCase().formatHex(bytes),
                HexFormat.of().withPrefix("\\x").formatHex(bytes),
                Arrays.toString(bytes).replaceAll("[\\[\\]]", ""),
                BinaryText.of(Bytes.concat(new byte[17], bytes)).replace("<00>", ""))) {
            assertThat(starred("no (" + form + ")")).as(form).isEqualTo("no (***)");
        }
        for (String user : List.of("", "a", "ab")) {
            assertThat(starred(Base64.getEncoder().encodeToString((user + value).getBytes(UTF_8))))
                    .matches(".{0,3}\\*{3}.{0,3}");
        }
        assertThat(Abbreviation.middle("abc " + value + " def", 9) + Lines.wrap(value, 7))
                .doesNotContain(value.substring(0, 2), value.substring(value.length() - 3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "production",
                "read_committed",
                "pull_request",
                "ubuntu-latest",
                "build-and-test",
                "postgres16",
                "eu-central-1",
                "GitHub Actions",
                "12345678901",
                "3.2.1-SNAPSHOT",
                "17.0.12+7-LTS",
                "en_US.UTF-8",
                "America/New_York",
                "10.20.30.40",
                "broker-1:9092,broker-2:9092",
                "orders-db.eu-west-1.rds.amazonaws.com",
                "https://api.github.com/graphql",
                "jdbc:postgresql://db:5432/orders",
                "refs/pull/1234/merge",
                "acme/customer-notification-service",
                "org.apache.kafka.common.serialization.ByteArrayDeserializer",
                "org.springframework.boot.logging.log4j2.Log4J2LoggingSystem",
                "com.acme.OrderServiceIntegrationTest$WhenEmpty",
                "target/test-classes:target/classes",
                "/home/ci/temp/set_env_6c1d9e42-a7f0:/opt/gradle/3b58e7a10cd942f6/a.jar",
                "C:\\Users\\runneradmin\\AppData\\Local\\Temp\\junit8812734"
            })
    void ordinary_value_of_a_setting_stays_readable(String value) {
        Secrets.learnSetting("CACHE_KEY", value);
        assertThat(Secrets.isIn("with " + value)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Summer.2024", "Xk9p2/Qm4zt", "correct.horse.battery.staple"})
    void password_that_resembles_a_host_or_a_relative_path_is_masked(String value) {
        Secrets.learnSetting("DB_PASSWORD_PROD", value);
        assertThat(starred("with " + value + " here")).isEqualTo("with *** here");
    }

    @Test
    void nearly_every_random_value_is_a_secret() {
        Random random = new Random(3);
        String lower = "abcdefghijklmnopqrstuvwxyz";
        String mixed = lower + lower.toUpperCase(Locale.ROOT) + "0123456789";
        for (String alphabet : List.of(lower, "0123456789abcdef", mixed, mixed + "+/", mixed + "-_.")) {
            long missed = Stream.generate(() -> random.ints(16, 0, alphabet.length())
                            .mapToObj(index -> alphabet.substring(index, index + 1))
                            .collect(Collectors.joining()))
                    .limit(2_000)
                    .filter(OrdinaryValues::isOrdinary)
                    .count();
            assertThat(missed).as(alphabet).isLessThan(10);
        }
    }

    @Test
    void fields_and_pieces_of_a_setting_are_masked_without_its_words() {
        Secrets.learnSetting("HOOK", "https://alerts.example.org/services/Jw5Ty8Ub2Ie7Oq4Pl9Ak?mode=x");
        Secrets.learnSetting("ACCOUNT", "{\"client\":\"billing\",\"k\":\"Fd3Gs6Hj1Kz8Xc\"}");
        Secrets.learnSetting("MESSAGE", "Connection pool: accept 3fa9b2-c1d0 and ConcurrentModificationException");
        assertThat(starred("POST /services/Jw5Ty8Ub2Ie7Oq4Pl9Ak, |y8Ub2Ie7O|, billing Fd3Gs6Hj1Kz8Xc"))
                .isEqualTo("POST /services/***, |***|, billing ***");
        assertThat(Secrets.isIn(
                        "https://alerts.example.org... Connection... 3fa9b2-c1d0 ConcurrentModificationException"))
                .isFalse();
    }

    @Test
    void short_ends_of_a_cut_value_are_masked_together() {
        Secrets.learnSetting("ARGUMENTS", "test -Dp=Xr0ub4dor#3y -q");
        String value = "Xr0ub4dor#3y";
        for (int cut = 3; cut < 9; cut++) {
            assertThat(starred(value.substring(0, cut) + " ... " + value.substring(cut + 1)))
                    .isEqualTo("*** ... ***");
        }
    }

    @Test
    void property_that_is_set_later_is_masked_by_its_name() {
        System.setProperty("late.value", "Mn4Bv7Cx1Zl8");
        try {
            assertThat(Secrets.mask("got Mn4Bv7Cx1Zl8")).isEqualTo("got ***late.value***");
        } finally {
            System.clearProperty("late.value");
        }
    }

    @Test
    void only_equal_values_have_equal_masks() {
        Secrets.learnSetting("LEASE", "Qe5+Wr2/Ty9=");
        Secrets.learnSetting("LEASE", "Ui3+Op6/As1=");
        List<String> masks = Stream.of("a1", "a2", "Qe5+Wr2/Ty9=", "Qe5%2BWr2%2FTy9%3D", "Ui3+Op6/As1=", "a1")
                .map(token -> Secrets.mask("Lease[token=" + token + "]"))
                .toList();
        assertThat(masks.subList(0, 5)).doesNotHaveDuplicates().allMatch(mask -> mask.equals(Secrets.mask(mask)));
        assertThat(masks.get(5)).isEqualTo(masks.get(0));
        assertThat(masks.get(2)).isEqualTo("Lease[token=***LEASE***]");
    }

    @Test
    void mask_does_not_depend_on_the_hidden_characters() {
        assertThat(new Masks().of("1234", new Value("", ""))).isEqualTo(new Masks().of("9876", new Value("", "")));
    }

    @Test
    void common_word_is_masked_only_in_its_place() {
        Secrets.learn("X-Api-Key", "sesame");
        assertThat(starred("open sesame; X-Api-Key: sesame")).isEqualTo("open sesame; X-Api-Key: ***");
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
        known.addPermanently(new Value("A", "setting-1"), () -> Set.of("setting-1"));
        for (int i = 100_000; i < 130_000; i++) {
            String token = "t" + i;
            known.add(new Value("", token), () -> Set.of(token));
        }
        assertThat(known.find("setting-1 t100000 t129999"))
                .extracting(match -> match.value().text())
                .containsExactly("setting-1", "t129999");
    }

    /** Quadratic work on these lines takes far longer than the timeout, and linear work takes about a second. */
    @ParameterizedTest
    @ValueSource(strings = {"type=key size=3 ", "token=a,", "tcp://a:1,"})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void long_list_is_masked_in_linear_time(String element) {
        String line = element.repeat(150_000) + " amqp://bob:hunter2@broker <Password Type=\"text\">hunter2</Password>";
        assertThat(starred(line)).endsWith(" amqp://bob:***@broker <Password Type=\"text\">***</Password>");
    }

    @Test
    void credentials_within_another_unquoted_value_are_found() {
        assertThat(CredentialSyntax.valuesIn("token=a,secret=[long-enough-1,pwd={not-a-value},token=OAuth abc"))
                .containsExactly(
                        "a,secret=[long-enough-1,pwd={not-a-value},token=OAuth",
                        "long-enough-1,pwd={not-a-value},token=OAuth",
                        "abc");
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
        assertThat(starred("{\"token\":\"" + "a\\n".repeat(100_000) + "\"}")).isEqualTo("{\"token\":\"***\"}");
    }
}
