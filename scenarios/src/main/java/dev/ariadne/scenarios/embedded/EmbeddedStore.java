package dev.ariadne.scenarios.embedded;

import com.google.common.collect.ImmutableList;
import dev.ariadne.scenarios.guest.Guest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Embedded JVM storage engines, in commonly used configurations. */
public enum EmbeddedStore {
    ARTEMIS_JOURNAL(
            "Artemis journal",
            "2.40.0",
            "records synced, NIO files",
            "a record is on the disk when the call returns",
            List.of("ArtemisJournal"),
            "org.apache.activemq:artemis-journal"),
    H2(
            "H2",
            "2.6.260",
            "default settings",
            "a power failure may lose the commits of about the last second",
            List.of("Sql", "H2"),
            "com.h2database:h2"),
    HSQLDB(
            "HSQLDB",
            "2.7.4",
            "write_delay=false",
            "a transaction is on the disk when it is committed",
            List.of("Sql", "Hsqldb"),
            "org.hsqldb:hsqldb"),
    HSQLDB_UNLOCKED(
            "HSQLDB",
            "2.7.4",
            "write_delay=false, lock_file=false",
            "a transaction is on the disk when it is committed",
            List.of("Sql", "Hsqldb", "UnlockedHsqldb"),
            "org.hsqldb:hsqldb"),
    LUCENE(
            "Lucene",
            "9.12.3",
            "a commit after each document",
            "a commit is on the disk when the call returns",
            List.of("Lucene"),
            "org.apache.lucene:lucene-core"),
    MAPDB("MapDB", "3.1.0", "transactionEnable", "a commit survives a crash", List.of("MapDb"), "org.mapdb:mapdb"),
    MVSTORE(
            "H2 MVStore",
            "2.6.260",
            "commit",
            "only synced commits are durable",
            List.of("MvStore"),
            "com.h2database:h2"),
    MVSTORE_SYNC(
            "H2 MVStore",
            "2.6.260",
            "commit and sync",
            "synced commits are durable",
            List.of("MvStore", "SyncedMvStore"),
            "com.h2database:h2"),
    XODUS(
            "Xodus",
            "2.0.1",
            "logDurableWrite",
            "a transaction is on the disk when it is committed",
            List.of("Xodus"),
            "org.jetbrains.xodus:xodus-environment");

    private final String title;
    private final String version;
    private final String setting;
    private final String promise;
    private final ImmutableList<String> sources;

    /** The Maven coordinates, as {@code group:artifact}. */
    private final String artifact;

    EmbeddedStore(String title, String version, String setting, String promise, List<String> sources, String artifact) {
        this.title = title;
        this.version = version;
        this.setting = setting;
        this.promise = promise;
        this.sources = ImmutableList.copyOf(sources);
        this.artifact = artifact;
    }

    /** @throws IllegalArgumentException if no store has that name; the message lists the valid names */
    public static EmbeddedStore named(String name) {
        return Arrays.stream(values())
                .filter(store -> store.text().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown store '" + name + "'; the stores are "
                        + Arrays.stream(values()).map(EmbeddedStore::text).collect(Collectors.joining(", "))));
    }

    /** Returns the name on the command line. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the product name and version. */
    public String title() {
        return title + " " + version;
    }

    public String setting() {
        return setting;
    }

    /** Returns the store's documented durability guarantee in this configuration. */
    public String promise() {
        return promise;
    }

    /** Returns how old a commit can be and still be lost in a power loss, according to the store's documentation. */
    Duration mayLose() {
        return switch (this) {
            case H2 -> Duration.ofSeconds(2);
            case MVSTORE -> Duration.ofSeconds(66); // XFS has written and logged everything by then
            default -> Duration.ZERO;
        };
    }

    /** Returns the class through which the program opens the store. */
    String main() {
        return sources.get(sources.size() - 1);
    }

    /** The store and the program that uses it. */
    Guest guest() {
        String[] names = artifact.split(":", -1);
        String dependencies = Guest.dependency(names[0], names[1], version, "")
                + Guest.dependency("org.slf4j", "slf4j-nop", "2.0.17", "");
        return new Guest(
                names[1] + "-" + version,
                title(),
                dependencies,
                Stream.concat(Stream.of("Keeper"), sources.stream())
                        .map(source -> "/stores/" + source + ".java")
                        .toList());
    }
}
