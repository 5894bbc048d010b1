package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.mysql.MySql;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates the configuration of MySQL's image. */
final class MySqlContainer {
    /** Matches the options that place or size the server's files. The simulated server has its own. */
    private static final Pattern DEPLOYMENT =
            Pattern.compile("user|port|socket|pid_file|bind_address|.*dir|.*_path|innodb_log_file.*|thread_stack");

    private MySqlContainer() {}

    static Machine add(Sim sim, String name, ContainerSpec spec) {
        ServerKind.requireAvailable(MySql.whyUnavailable());
        // Without TLS, drivers refuse to send a password.
        MySql server = MySql.on(sim, name).setting("tls_version", "TLSv1.2,TLSv1.3");
        for (String option : options(spec)) {
            String[] parts = option.split("\\s*[= ]\\s*", 2);
            String key = parts[0].replace('-', '_');
            if (!DEPLOYMENT.matcher(key).matches()) {
                server.setting(
                        "loose_" + key, parts.length == 2 ? parts[1] : "ON"); // the image may be of another version
            }
        }
        Map<String, String> environment = spec.environment();
        String database =
                "`" + environment.getOrDefault("MYSQL_DATABASE", "app").replace("`", "``") + "`";
        server.execute("create database if not exists " + database + "; "
                + password("root", environment.get("MYSQL_ROOT_PASSWORD")));
        String user = environment.get("MYSQL_USER");
        if (user != null && !user.equals("root")) {
            String account = ContainerSpec.quote(user);
            server.execute("drop user if exists %1$s; create user %1$s; grant all on %2$s.* to %1$s; "
                            .formatted(account, database)
                    + password(user, environment.get("MYSQL_PASSWORD")));
        }
        spec.sqlScripts().forEach(script -> server.execute("use " + database + ";\n" + script));
        return server.machine();
    }

    private static String password(String user, @Nullable String password) {
        return "alter user " + ContainerSpec.quote(user) + " identified by "
                + ContainerSpec.quote(password == null ? "" : password);
    }

    /** Returns the options in the server's sections of the configuration files, followed by those of the command. */
    private static List<String> options(ContainerSpec spec) {
        List<String> options = new ArrayList<>();
        new TreeMap<>(spec.files()).forEach((path, text) -> {
            String section = "";
            for (String line : path.startsWith(ServerKind.MYSQL_SETTINGS) && path.endsWith(".cnf")
                    ? text.lines().toList()
                    : List.<String>of()) {
                String option = line.replaceFirst("[#;].*", "").strip();
                if (option.startsWith("[")) {
                    section = option;
                } else if (section.equals("[mysqld]") && !option.isEmpty()) {
                    options.add(option);
                }
            }
        });
        options.addAll(spec.options("mysqld", "(?:^| )--"));
        return options;
    }
}
