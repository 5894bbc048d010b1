package images;

import static images.Containers.container;
import static images.Containers.differences;
import static images.Containers.file;
import static images.Containers.query;
import static images.Containers.rejection;
import static images.Containers.restart;
import static images.Containers.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.junit.OnMachine;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

@Tag("live")
@OnMachine(hangSeconds = 180)
class MySqlCheck {
    private static final String TOKYO = "select hour(convert_tz('2025-01-01 12:00:00', 'UTC', 'Asia/Tokyo'))";

    @Test
    void mysql_behaves_like_its_image() throws Exception {
        check("mysql:8.0", "mysql", "MYSQL_");
        assertThat(differences()).contains("instead of version 8.0.");
    }

    @Test
    void mysql_without_a_locale_reads_scripts_as_latin1() throws Exception {
        GenericContainer<?> db = container("mysql:9", 3306, "MYSQL_ALLOW_EMPTY_PASSWORD=yes", "MYSQL_DATABASE=shop")
                .withCommand("--lower_case_table_names=1");
        file(
                db,
                "1.sql",
                "create table item (name text); insert into item values ('é'); set names utf8mb4; insert into item values ('é');");
        db.addExposedPort(33060);
        db.start();

        assertThat(query(db, "jdbc:mysql://localhost:%d/shop?user=root", "select group_concat(name) from item"))
                .isEqualTo("Ã©,é");
        assertThat(shell(db, "mysqladmin -h localhost ping")).isEqualTo("mysqld is alive\n");
    }

    @Test
    void mariadb_behaves_like_its_image() throws Exception {
        check("mariadb:5.5", "mariadb", "MARIADB_");
        assertThat(differences()).contains("runs MariaDB 1", "instead of version 5.5.");
    }

    private static void check(String image, String client, String prefix) throws Exception {
        GenericContainer<?> db = container(
                        image,
                        3306,
                        prefix + "ROOT_PASSWORD=it's",
                        "MYSQL_DATABASE=my_shop",
                        prefix + "USER=clerk",
                        prefix + "PASSWORD=pw",
                        "TZ=Europe/Berlin",
                        "LANG=C.UTF-8")
                .withCommand("--lower_case_table_names=1", "--max-connections", "17", "--no-such-option=1");
        file(
                db,
                "/etc/mysql/conf.d/own.cnf",
                "[mysqld]\nmax_connections = 5\nsql-mode = \"STRICT_ALL_TABLES\" # strict\n[mysqldump]\nquick\n");
        file(db, "1.sql", """
                -- the table; it's small
                create table Item (name varchar(20));
                DELIMITER //
                create procedure fill() begin insert into item values ('a;'); insert into item values ('Äpfel'); end//
                DELIMITER ;
                set global wait_timeout = 77, @leak = 'leaked';
                """);
        file(db, "2.sql.gz", "call fill(); insert into item select coalesce(@leak, 'new')");
        file(
                db,
                "3.sh",
                "#!/bin/sh\n" + client
                        + " -uroot -p\"$MYSQL_ROOT_PASSWORD\" \"$MYSQL_DATABASE\" -e \"insert into item values ('shell')\"");
        db.start();

        String url = "jdbc:" + client + "://localhost:%d/my_shop?user=clerk&password=pw";
        assertThat(query(db, url, "select group_concat(name) from ITEM")).isEqualTo("a;,Äpfel,new,shell");
        assertThat(
                        query(
                                db,
                                url,
                                "select concat_ws(' ', @@max_connections, @@global.sql_mode, @@global.wait_timeout, @@system_time_zone)"))
                .isEqualTo("17 STRICT_ALL_TABLES 28800 CET");
        assertThat(query(db, url, TOKYO)).isEqualTo("21");
        assertThat(query(
                        db, url, "select hour(convert_tz('2030-07-01 12:00:00', 'America/New_York', 'Europe/Berlin'))"))
                .isEqualTo("18");
        assertThatThrownBy(() -> query(db, url, "create database myxshop")).hasMessageContaining("Access denied");
        assertThatThrownBy(() -> query(db, url + "x", "select 1")).hasMessageContaining("Access denied");
        restart(db);
        assertThat(shell(db, client + " -uclerk -ppw -N my_shop -e 'select count(*) from item'"))
                .isEqualTo("4\n");
        assertThat(differences()).contains("ignores the unknown option no_such_option.");
    }

    @Test
    void failing_script_is_reported_with_its_statement() {
        assertThat(rejection(
                        "mariadb",
                        "db",
                        Map.of("MARIADB_ROOT_PASSWORD", "pw"),
                        "a.sql",
                        "select 1;\ncreate table t (id int);"))
                .contains("a.sql", "No database selected", "create table t");
    }
}
