package dev.ariadne.sim.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MySqlScriptTest {
    private static List<String> split(String script) {
        return MySqlScript.statements(script, Map.of("/more.sql", "do 9;", "/self.sql", "source /self.sql")::get);
    }

    @Test
    void delimiter_in_a_string_a_name_or_a_comment_does_not_end_a_statement() {
        assertThat(split("""
                --------- it's a heading;
                # it's a comment;
                insert into `a;` values ('b\\';', "c;", 'd'';') /* e; */;;
                /* only a comment */;
                select 1--1; select 2 -- f;
                \\G
                select 3"""))
                .containsExactly(
                        "insert into `a;` values ('b\\';', \"c;\", 'd'';') /* e; */",
                        "select 1--1",
                        "select 2 -- f;\n",
                        "select 3");
    }

    @Test
    void dump_with_a_trigger_changes_the_delimiter_and_keeps_its_executable_comments() {
        assertThat(split("""
                /*M!999999\\- enable the sandbox mode */
                /*!40101 SET NAMES utf8 */;
                DELIMITER ;;
                /*!50003 CREATE*/ /*!50003 TRIGGER t BEGIN do 1; END */;;
                delimiter ;\r
                create table t (
                delimiter int, source int);
                """))
                .containsExactly(
                        "/*!40101 SET NAMES utf8 */",
                        "/*!50003 CREATE*/ /*!50003 TRIGGER t BEGIN do 1; END */",
                        "create table t (\ndelimiter int, source int)");
    }

    @Test
    void commands_use_and_source_need_no_delimiter() {
        assertThat(split("USE shop\nsource /more.sql\nuse `b`;\n\\. /more.sql;"))
                .containsExactly("USE shop", "do 9", "use `b`", "do 9");
        assertThatThrownBy(() -> split("source /self.sql")).hasMessageContaining("includes itself");
    }

    @Test
    void long_string_does_not_overflow_the_stack() {
        String statement = "select '" + "\\n;".repeat(200_000) + "'";
        assertThat(split(statement + ";")).containsExactly(statement);
    }
}
