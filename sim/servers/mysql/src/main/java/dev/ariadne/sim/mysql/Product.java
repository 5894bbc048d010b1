package dev.ariadne.sim.mysql;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.linux.server.ServerProgram;
import dev.ariadne.sim.machine.DiskImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The servers that speak MySQL's protocol. */
@Internal
public enum Product {
    /** MariaDB's packages also install a {@code mysqld}, beside their own program. */
    MYSQL(
            new ServerProgram(
                    "MySQL",
                    "mysqld",
                    "conda install -c conda-forge mysql-server",
                    file -> Linux.findAll(file.resolveSibling("mariadbd").toString())
                            .isEmpty()),
            "innodb_redo_log_capacity=8M",
            "loose_mysqlx=OFF"),

    MARIADB(new ServerProgram("MariaDB", "mariadbd", "apt-get install mariadb-server"), "innodb_log_file_size=8M");

    /** These settings only reduce the size of the files and the work of each start. */
    private static final List<String> SMALL = List.of(
            "innodb_buffer_pool_size=32M",
            "innodb_log_buffer_size=2M",
            "innodb_use_native_aio=OFF",
            "innodb_read_io_threads=1",
            "innodb_write_io_threads=1",
            "innodb_buffer_pool_load_at_startup=OFF",
            "innodb_spin_wait_delay=0",
            "innodb_sync_spin_loops=0",
            "performance_schema=OFF");

    @SuppressWarnings("ImmutableEnumChecker") // its filter has no state
    public final ServerProgram program;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> ownSettings;

    Product(ServerProgram program, String... ownSettings) {
        this.program = program;
        this.ownSettings = List.of(ownSettings);
    }

    /** Returns the lines of {@code my.cnf} with which every server begins. */
    List<String> settings() {
        List<String> settings = new ArrayList<>(SMALL);
        settings.addAll(ownSettings);
        settings.add("datadir=" + Images.DIRECTORY);
        if (this == MARIADB) {
            settings.add("basedir=" + installation()); // MariaDB does not find its files by itself
        }
        return settings;
    }

    /** Returns the parent of the program's folder. */
    public Path installation() {
        return Objects.requireNonNull(
                Objects.requireNonNull(program.path().getParent()).getParent());
    }

    /**
     * Returns a new data directory, in which only {@code root@localhost} can log in.
     *
     * @param options settings that cannot change later, such as {@code lower_case_table_names=1}
     */
    public DiskImage initialized(Sim sim, List<String> options) {
        List<String> own = this == MYSQL
                ? List.of("no-defaults", "initialize-insecure")
                : List.of(
                        "no-defaults",
                        "auth-root-authentication-method=normal",
                        "skip-test-db",
                        "skip-name-resolve",
                        "cross-bootstrap");
        return Images.initialized(
                sim,
                String.valueOf(this == MYSQL ? program.path() : installer()),
                Stream.of(own, settings(), options)
                        .flatMap(List::stream)
                        .map(option -> "--" + option)
                        .toArray(String[]::new));
    }

    /** The script is in {@code bin} of a package, and in {@code scripts} of an archive. */
    private Path installer() {
        return Stream.of("bin", "scripts")
                .flatMap(folder -> Linux.findAll(installation() + "/" + folder + "/mariadb-install-db").stream())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        new ServerProgram("MariaDB", "mariadb-install-db", program.installation()).notFound()));
    }
}
