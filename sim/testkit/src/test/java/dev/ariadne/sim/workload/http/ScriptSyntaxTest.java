package dev.ariadne.sim.workload.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.text.StrictJson;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.load.OperationIds;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the templates, JSON and URLs of a script without a server. */
class ScriptSyntaxTest {
    private final Placeholders values = new Placeholders(Map.of("id", "user-1"), Map.of("v", "a\" &\n", "n", "42"));

    @Test
    void saved_value_is_escaped_for_its_place() {
        assertThat(values.body("[\"\\\"{v}\", {v}, {n}]", "application/json"))
                .isEqualTo("[\"\\\"a\\\" &\\n\", \"a\\\" &\\n\", 42]");
        assertThat(values.body("x={v}", "application/x-www-form-urlencoded")).isEqualTo("x=a%22+%26%0A");
        assertThat(values.body("{v}", "application/json")).isEqualTo("a\" &\n");
        assertThat(values.path("/{id}?q={v}")).isEqualTo("/user-1?q=a%22%20%26%0A");
        assertThat(values.header("{v}")).isEqualTo("a\" &%0A");
        assertThat(values.count("{v}", "[\"a\\\" &\\n\"]")).isEqualTo(1);
    }

    @Test
    void saved_value_is_escaped_for_xml_unless_it_consists_of_elements() {
        Placeholders saved =
                new Placeholders(Map.of(), Map.of("v", "A & \"B\" <UK>", "end", "]]>", "part", "<a>1</a>"));

        assertThat(saved.body("<c n=\"{v}\">{v}</c>", "application/soap+xml; charset=utf-8"))
                .isEqualTo("<c n=\"A &amp; &quot;B&quot; &lt;UK&gt;\">A &amp; &quot;B&quot; &lt;UK&gt;</c>");
        assertThat(saved.body("<c><![CDATA[{v}{end}]]></c>", "text/xml"))
                .isEqualTo("<c><![CDATA[A & \"B\" <UK>]]]]><![CDATA[>]]></c>");
        assertThat(saved.body("<c n='{part}'>{part}</c>", "text/xml"))
                .isEqualTo("<c n='&lt;a&gt;1&lt;/a&gt;'><a>1</a></c>");
        assertThat(saved.body("{v}", "text/xml")).isEqualTo("A & \"B\" <UK>");
        assertThat(saved.count("{v}", "<c>A &amp; \"B\" &lt;UK&gt;</c>")).isEqualTo(1);
    }

    @Test
    void saved_json_fragment_is_inserted_unchanged() {
        Placeholders saved =
                new Placeholders(Map.of(), Map.of("object", "{\"a\":\"b\"}", "members", "\"c\":1,\"d\":2"));
        assertThat(List.of("{object}", "{\"x\": {object}, {members}}", "{{members}}", "[{object}]\n[{object}]"))
                .allMatch(template -> saved.body(template, "application/json").equals(saved.text(template)));
    }

    @Test
    void saved_value_is_data_even_if_it_looks_encoded() {
        Placeholders saved = new Placeholders(Map.of(), Map.of("token", "a%3D", "pair", "1,2"));
        assertThat(saved.body("t={token}", "application/x-www-form-urlencoded")).isEqualTo("t=a%253D");
        assertThat(saved.body("[{pair}]", "application/json")).isEqualTo("[\"1,2\"]");
    }

    @Test
    void only_whole_words_make_a_path_an_account_action() {
        assertThat(List.of("/logout", "/users/sign_up", "/changePassword")).allMatch(Redirects::isAccountAction);
        assertThat(List.of("/catalog-update", "/blog_upload", "/passwords/7")).noneMatch(Redirects::isAccountAction);
    }

    @Test
    void json_is_parsed_strictly_and_compared_by_value() {
        assertThat(List.of("{state=paid}", "[1,]", "{} {}", "", "NaN"))
                .allMatch(text -> StrictJson.parse(text).isEmpty());
        assertThat(matches("{ \"a\": {n}, \"b\": [1.0] }", "{\"b\":[1],\"a\":42}"))
                .isTrue();
        assertThat(matches("[9007199254740993]", "[9007199254740992]")).isFalse();
    }

    private boolean matches(String template, String json) {
        return StrictJson.areEqual(
                values.jsonLiteral(template).orElseThrow(),
                StrictJson.parse(json).orElseThrow());
    }

    @Test
    void uuid_has_version_4_and_depends_on_the_id() {
        UUID uuid = UUID.fromString(OperationIds.uuidOf("user-1"));
        assertThat(List.of(uuid.version(), uuid.variant())).containsExactly(4, 2);
        assertThat(uuid.toString())
                .isEqualTo(OperationIds.uuidOf("user-1"))
                .isNotEqualTo(OperationIds.uuidOf("user-2"));
    }

    @Test
    void saved_name_replaces_the_built_in_placeholder() {
        ScriptBuilder builder = new ScriptBuilder(List.of("http://a"));
        builder.header("X", "{uuid}");
        builder.request("POST", "/{word}", "");
        builder.saveBody("uuid");
        builder.request("GET", "/", "");
        Script script = builder.script;
        assertThat(script.namesUsedBy(script.requests.get(0))).containsExactly("word");
        assertThat(script.namesUsedBy(script.requests.get(1))).containsExactly("uuid");
        assertThatThrownBy(() -> builder.saveBody("word")).hasMessageContaining("another name");
    }

    @Test
    void login_cannot_use_a_value_of_an_operation() {
        HttpScript script = HttpScript.to("http://a")
                .get("/form")
                .saveBody("csrf")
                .post("/login", "{csrf}")
                .asLogin();
        assertThatThrownBy(script::open).hasMessageContaining("uses their value {csrf}");
    }
}
