package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.linux.server.Fallback;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.common.Initdb;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Imitates the official image of PostgreSQL, and the images that add an extension to it. */
final class PostgresImage {
    private static final String ENGLISH = "en_US.utf8";

    /** Matches the settings that name files or programs. The server would look for them on the real computer. */
    private static final String NAMES_FILE = "data_directory|.*_file|.*_command|log_directory|.*_path(?<!search_path)";

    /** The functions that a script can use if it is not executable. */
    private static final String FUNCTIONS = """
            docker_process_sql() { psql -v ON_ERROR_STOP=1 -X -w -U "$POSTGRES_USER" -d "${POSTGRES_DB:-$POSTGRES_USER}" "$@"; }
            psql=(docker_process_sql)
            """;

    /** Finds the settings that a script has changed with ALTER SYSTEM. */
    private static final String ALTERED =
            "select name from pg_file_settings where sourcefile like '%auto.conf' order by name";

    private static final Map<String, String> READERS = Map.of("gz", "gzip -dc", "xz", "xz -dc", "zst", "zstd -dc");

    private final Configuration configuration;
    private final String user;
    private final String database;
    private final String password;
    private final Map<String, String> settings;

    private PostgresImage(Configuration configuration) {
        this.configuration = configuration;
        user = configuration.variableOrFile("POSTGRES_USER").orElse("postgres");
        database = configuration.variableOrFile("POSTGRES_DB").orElse(user);
        password = configuration.variableOrFile("POSTGRES_PASSWORD").orElse("");
        settings = PostgresOptions.settings(configuration);
        configuration.variable("PGDATA"); // no client can observe it
        configuration.variable("PGUSER", "PGDATABASE", "PGTZ"); // only clients read them
    }

    static ContainerServer start(Configuration configuration, TestMachine test, String host) {
        return new PostgresImage(configuration).start(test, host);
    }

    private ContainerServer start(TestMachine test, String host) {
        String hostRules = hostRules(test.machine());
        Path programs = Initdb.programFolder();
        String version = Host.version(programs.resolve("postgres"));
        configuration.compareVersions("PostgreSQL", version, configuration.image.version(), 1);
        Initdb initdb = initdb(hostRules);
        String port = Optional.ofNullable(settings.remove("port"))
                .or(() -> configuration.variable("PGPORT"))
                .orElse("5432");
        Postgres postgres = Postgres.on(test.sim(), host, initdb).database(database);
        applySettings(postgres);
        if (!password.isEmpty()) {
            postgres.execute("alter role current_user password '" + password.replace("'", "''") + "'");
        }
        if (initdb.environment().containsKey("LOCPATH")
                && postgres.queryColumn("show server_encoding").contains("UTF8")) {
            // initdb imports only the collations of installed locales.
            for (String name : List.of(ENGLISH, "en_US")) {
                postgres.execute(
                        "create collation if not exists pg_catalog.\"" + name + "\" (locale = '" + ENGLISH + "')");
            }
        }
        addExtension(postgres, version.replaceFirst("\\..*", ""));

        ContainerServer server = new ContainerServer(
                configuration, test.sim(), postgres.machine(), Map.of(Integer.parseInt(port), Postgres.PORT));
        server.shell.addFolder(programs);
        server.shell.environment.putAll(
                Map.of("PGHOST", "127.0.0.1", "PGPORT", port, "POSTGRES_USER", user, "POSTGRES_DB", database));
        server.shell.environment.put(
                "PGPASSWORD", configuration.variable("PGPASSWORD").orElse(password));
        test.sim().awaitReady();
        SortedMap<String, ContainerFile> scripts = configuration.initScripts();
        scripts.forEach((path, script) -> run(path, script, server.shell, postgres));
        if (!scripts.isEmpty()) {
            // The image's command line overrides ALTER SYSTEM.
            List<String> overridden = postgres.queryColumn(ALTERED).stream()
                    .map(String::valueOf)
                    .filter(name -> settings.containsKey(name) || postgres.isFixed(name))
                    .toList();
            overridden.forEach(name -> postgres.execute("alter system reset " + name));
            configuration.noteIgnored("setting", overridden);
            server.restart();
        }
        return server;
    }

    /** As in the image, only the connections from outside the container need a password. All of them come from the test's machine. */
    private String hostRules(Machine test) {
        String method = configuration.variable("POSTGRES_HOST_AUTH_METHOD").orElse("md5"); // md5 also accepts SCRAM
        Configuration.require(
                method.equals("trust") || !password.isEmpty(),
                "The image does not start without POSTGRES_PASSWORD or POSTGRES_HOST_AUTH_METHOD=trust.");
        String file = settings.remove("hba_file");
        return file != null
                ? configuration.text(file)
                : "host all all " + test.address().getHostAddress() + "/32 " + method + "\nhost all all all trust\n";
    }

    /** The C library of Alpine accepts every locale, but always sorts by code point. */
    private Initdb initdb(String hostRules) {
        Map<String, String> environment = new TreeMap<>(Map.of("LANG", ENGLISH));
        environment.putAll(configuration.variables("LANG|LC_[A-Z]+|TZ"));
        List<String> arguments = PostgresOptions.initdbArguments(configuration);
        boolean isAlpine = configuration.image.tag().contains("alpine");
        Optional<Map<String, String>> english = isAlpine ? Optional.empty() : Host.englishLocale();
        if (english.isPresent()) {
            environment.putAll(english.get());
        } else {
            String locale = isAlpine ? "(?i)[a-z]{2}_[a-z]{2}\\.utf-?8" : "(?i)en_US\\.utf-?8";
            environment.replaceAll((name, value) -> value.replaceAll(locale, "C.UTF-8"));
            arguments.replaceAll(argument -> argument.replaceAll(locale, "C.UTF-8"));
            settings.replaceAll((name, value) -> value.replaceAll(locale, "C.UTF-8"));
            if (!isAlpine) {
                configuration.note("sorts text by code point, because this computer lacks the locale " + ENGLISH
                        + " (apt-get install locales).");
            }
        }
        return new Initdb(user, arguments, environment, hostRules);
    }

    private void applySettings(Postgres postgres) {
        Configuration.require(!settings.getOrDefault("ssl", "").matches("(?i)on|true|yes|1"), "TLS is not supported.");
        Configuration.require(
                !Fallback.isUsed() || !settings.getOrDefault("wal_level", "").equalsIgnoreCase("logical"),
                "Logical decoding is not supported in the fallback mode.");
        settings.remove("listen_addresses", "*");
        List<String> ignored = new ArrayList<>();
        settings.forEach((name, value) -> {
            try {
                Configuration.require(!name.matches(NAMES_FILE), name);
                postgres.setting(name, value);
            } catch (IllegalArgumentException e) {
                ignored.add(name);
            }
        });
        configuration.noteIgnored("setting", ignored);
    }

    /** The image of PostGIS creates its extensions, whereas that of pgvector only installs the files. */
    private void addExtension(Postgres postgres, String major) {
        String product = configuration.image.name();
        if (product.equals("postgres")) {
            return;
        }
        boolean isPostgis = product.equals("postgis");
        String extension = isPostgis ? "postgis" : "vector";
        List<@Nullable String> versions = postgres.queryColumn(
                "select default_version from pg_available_extensions where name = '" + extension + "'");
        if (versions.isEmpty()) {
            configuration.note("lacks the extension " + extension + ", so install it (apt-get install postgresql-"
                    + major + "-" + (isPostgis ? "postgis-3" : "pgvector") + ").");
            return;
        }
        configuration.note("has the installed version " + versions.get(0) + " of the extension " + extension + ".");
        if (isPostgis) {
            Stream.of("postgis", "postgis_topology", "fuzzystrmatch", "postgis_tiger_geocoder")
                    .forEach(name -> postgres.execute("create extension if not exists " + name));
        }
    }

    private void run(String path, ContainerFile script, Shell shell, Postgres postgres) {
        String type = path.substring(path.lastIndexOf('.') + 1);
        if (type.equals("sql") && !shell.canRun("psql")) {
            configuration.note(
                    "runs each SQL script as one transaction and without psql's commands, because this computer cannot run psql on a machine.");
            postgres.execute(script.text());
            postgres.execute("discard all");
        } else if (type.equals("sql")) {
            shell.runScript(path, "postgres", FUNCTIONS + "docker_process_sql -f \"$1\"");
        } else if (type.equals("sh")) {
            shell.runScript(path, "postgres", Shell.codeFor(script, FUNCTIONS));
        } else if (READERS.containsKey(type)) {
            shell.runScript(path, "postgres", FUNCTIONS + READERS.get(type) + " \"$1\" | docker_process_sql");
        }
    }
}
