package dev.ariadne.sim.containers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.linux.server.ServerProgram;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.mysql.MySql;
import dev.ariadne.sim.mysql.MySqlServer;
import dev.ariadne.sim.mysql.MySqlServer.Login;
import dev.ariadne.sim.mysql.Product;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Imitates the official images of MySQL and MariaDB. */
final class MySqlImage {
    /** Matches the options that place the server's files and sockets. The simulated server has its own places, which no client depends on. */
    private static final String PLACEMENT = "user|port|socket|pid_file|(data|base|tmp|lc_messages_)dir";

    /** Matches the options that would hide the server or its log from the simulator. */
    private static final String IGNORED = "bind_address|log_error|daemonize|innodb_.*(_dir|_directory)";

    /** Matches the options that must already apply when the data directory is created. */
    private static final String PERMANENT = "lower_case_table_names|innodb_(page_size|data_file_path|undo_tablespaces)";

    private static final Pattern UNKNOWN_OPTION = Pattern.compile("unknown (?:variable|option) '-*loose[-_]([\\w.-]+)");

    private final Configuration configuration;
    private final Product product;
    private final MySqlOptions options;
    private final String database;
    private final String rootPassword;

    MySqlImage(Configuration configuration, Product product) {
        this.configuration = configuration;
        this.product = product;
        options = new MySqlOptions(configuration, product);
        database = variable("DATABASE").orElse("");
        Configuration.require(
                configuration.variables("MARIADB_.*PASSWORD_HASH").isEmpty(),
                "The hash of a password is not supported. Pass the password itself.");
        boolean isRandom = variable("RANDOM_ROOT_PASSWORD").isPresent();
        boolean mayBeEmpty = configuration
                .variable("MYSQL_ALLOW_EMPTY_PASSWORD", product + "_ALLOW_EMPTY_ROOT_PASSWORD")
                .isPresent();
        String given = variable("ROOT_PASSWORD").orElse("");
        rootPassword = isRandom ? "random-root-password" : given;
        Configuration.require(
                mayBeEmpty || !rootPassword.isEmpty(),
                "The image does not start without MYSQL_ROOT_PASSWORD or MYSQL_ALLOW_EMPTY_PASSWORD.");
    }

    /** MariaDB's image prefers its own prefix. */
    private Optional<String> variable(String name) {
        return product == Product.MARIADB
                ? configuration.variableOrFile("MARIADB_" + name, "MYSQL_" + name)
                : configuration.variableOrFile("MYSQL_" + name);
    }

    ContainerServer start(Sim sim, String host) {
        Configuration.requireAvailable(product.program.whyUnavailable());
        String version = Host.version(product.program.path());
        // The second number is part of the major version, as in MySQL 8.4 and MariaDB 10.11.
        configuration.compareVersions(product.program.product(), version, configuration.image.version(), 2);

        MySqlServer mysql = new MySqlServer(sim, host, product, emptyData(sim), arguments());
        mysql.assumeTriggers();
        imageDefaults().forEach(mysql::addOption);
        Stream.of("/var/lib/mysql-files", "/var/lib/mysql", "/var/log/mysql", "/var/run/mysqld")
                .forEach(folder -> mysql.machine.write(folder + "/.keep", ""));
        configuration.applyTo(mysql.machine);
        sim.awaitReady();
        configuration.noteIgnored(
                "unknown option",
                UNKNOWN_OPTION
                        .matcher(mysql.machine.log())
                        .results()
                        .map(match -> match.group(1))
                        .distinct()
                        .toList());

        int port = Integer.parseInt(MySqlOptions.valueOf(options.server, "port")
                .or(() -> configuration.variable("MYSQL_TCP_PORT"))
                .orElse("3306"));
        ContainerServer server = new ContainerServer(configuration, sim, mysql.machine, Map.of(port, MySql.PORT));
        prepare(server.shell, port);
        mysql.run("the image's setup", new Login("root", "", "", false), encode(accounts()));
        ServerHarness.of(sim).addStore(List.of(host), mysql.store(new Login("root", rootPassword, database, false)));
        SortedMap<String, ContainerFile> scripts = configuration.initScripts();
        scripts.forEach((path, script) -> run(path, script, server.shell, mysql));
        if (!scripts.isEmpty()) {
            server.restart();
        }
        return server;
    }

    /** The image may have another version than the server, so an unknown option is only reported. */
    private String[] arguments() {
        configuration.noteIgnored(
                "option",
                options.server.stream()
                        .map(MySqlOptions.Option::name)
                        .filter(name -> name.matches(IGNORED))
                        .distinct()
                        .toList());
        return options.server.stream()
                .filter(option -> !option.name().matches(PLACEMENT + "|" + IGNORED))
                .map(option -> "--loose-" + option)
                .toArray(String[]::new);
    }

    private List<String> imageDefaults() {
        return product == Product.MYSQL
                ? List.of("secure_file_priv=/var/lib/mysql-files", "loose_mysqlx=ON")
                : List.of("character_set_server=utf8mb4");
    }

    /** Returns a data directory that has the time zones, and the account root without a password. */
    private DiskImage emptyData(Sim user) {
        List<String> permanent = options.server.stream()
                .filter(option -> option.name().matches(PERMANENT))
                .map(String::valueOf)
                .toList();
        boolean hasZones = variable("INITDB_SKIP_TZINFO").isEmpty();
        List<Object> key = List.of(MySqlImage.class, Product.class, product.program.path(), permanent, hasZones);
        return Images.of(user, key, sim -> {
                    MySqlServer server = new MySqlServer(sim, "db", product, product.initialized(sim, permanent));
                    permanent.forEach(server::addOption);
                    server.createAccounts("root");
                    Images.inThePast(server.machine, 2);
                    server.run(
                            "the setup of time zones",
                            new Login("root", "", "mysql", false),
                            encode(hasZones ? TimeZoneTables.statements() : List.of()));
                    return List.of(server.machine);
                })
                .get(0);
    }

    List<String> accounts() {
        List<String> statements = new ArrayList<>();
        if (!database.isEmpty()) {
            statements.add("create database if not exists " + identifier(database));
        }
        Optional<String> user = variable("USER");
        Optional<String> password = variable("PASSWORD");
        Configuration.require(
                !user.equals(Optional.of("root")),
                "The image does not start with MYSQL_USER=root. Set only MYSQL_ROOT_PASSWORD.");
        if (user.isPresent() && password.isPresent()) {
            statements.add("create user " + literal(user.get()) + " identified by " + literal(password.get()));
            if (!database.isEmpty()) { // an underscore would be a wildcard
                statements.add(
                        "grant all on " + identifier(database.replace("_", "\\_")) + ".* to " + literal(user.get()));
            }
        }
        variable("ROOT_HOST")
                .filter(hosts -> !hosts.equals("%"))
                .ifPresent(
                        hosts -> configuration.note("lets root connect from every host, not only from " + hosts + "."));
        statements.add("alter user root identified by " + literal(rootPassword));
        return statements;
    }

    private void prepare(Shell shell, int port) {
        if (product == Product.MYSQL) {
            shell.addClient(new ServerProgram(
                    "MySQL",
                    "mysql",
                    "conda install -c conda-forge mysql-client",
                    file -> !Files.exists(file.resolveSibling("mariadb"))));
        } else {
            shell.addClient(new ServerProgram("MariaDB", "mariadb", "apt-get install mariadb-client"));
        }
        // The clients read this file last. They would otherwise use a Unix socket.
        shell.addFile(
                "/tmp/.my.cnf",
                "[client]\nprotocol=tcp\nport=" + port + "\nloose-default-character-set=" + clientCharacterSet()
                        + "\n");
        shell.environment.putAll(
                Map.of("HOME", "/tmp", "MYSQL_ROOT_PASSWORD", rootPassword, "MYSQL_DATABASE", database));
    }

    /** MySQL's image has no locale, so its client reads scripts as Latin-1. */
    private String clientCharacterSet() {
        boolean hasLocale = configuration
                .variable("LC_ALL", "LANG")
                .filter(locale -> locale.matches("(?i).*utf-?8"))
                .isPresent();
        return MySqlOptions.valueOf(options.client, "default_character_set")
                .orElse(hasLocale || product == Product.MARIADB ? "utf8mb4" : "latin1");
    }

    private void run(String path, ContainerFile script, Shell shell, MySqlServer server) {
        if (path.endsWith(".sh")) {
            shell.runScript(path, "mysql", Shell.codeFor(script, """
                    docker_process_sql() { MYSQL_PWD=$MYSQL_ROOT_PASSWORD %s -uroot ${MYSQL_DATABASE:+"-D$MYSQL_DATABASE"} "$@"; }
                    mysql=(docker_process_sql)
                    mysql_note() { echo "$@"; }
                    """.formatted(
                            product == Product.MYSQL ? "mysql" : "mariadb")));
            return;
        }
        // Latin-1 maps each byte to one character, so the server receives the script's own bytes.
        List<byte[]> statements =
                MySqlScript.statements(latin1(path), file -> latin1(ContainerFile.resolve("/", file))).stream()
                        .map(statement -> statement.getBytes(ISO_8859_1))
                        .toList();
        server.run(
                "the script " + path,
                new Login("root", rootPassword, database, clientCharacterSet().equals("latin1")),
                statements);
    }

    private String latin1(String path) {
        Configuration.require(
                !path.matches(".*\\.(xz|zst|bz2)"), "The compression of " + path + " is not supported. Use gzip.");
        InputStream file = new ByteArrayInputStream(configuration.file(path).bytes());
        try (InputStream in = path.endsWith(".gz") ? new GZIPInputStream(file) : file) {
            return new String(in.readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    private static List<byte[]> encode(List<String> statements) {
        return statements.stream().map(statement -> statement.getBytes(UTF_8)).toList();
    }

    private static String identifier(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    private static String literal(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }
}
