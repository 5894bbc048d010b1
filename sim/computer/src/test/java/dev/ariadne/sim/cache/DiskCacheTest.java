package dev.ariadne.sim.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The class cache needs Unix permissions.")
class DiskCacheTest {
    private static final int LIMIT_ENTRIES = 16;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private DiskCache open(long version, int entries) throws UnusableCacheException {
        return Objects.requireNonNull(
                DiskCache.open(new CacheSettings(folder, false, (long) entries * DiskUsage.BLOCK_BYTES), version));
    }

    private DiskCache open() throws UnusableCacheException {
        return open(1, LIMIT_ENTRIES);
    }

    private static void write(DiskCache cache, long key, String text) {
        EntryWriter entry = new EntryWriter();
        entry.string(text);
        cache.write(key, 0, entry);
    }

    private static @Nullable String read(DiskCache cache, long key) {
        EntryReader entry = cache.read(key, 0);
        return entry == null ? null : entry.string();
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith("-0")).sorted().toList();
        }
    }

    @Test
    void replacement_does_not_change_the_file_that_another_jvm_is_reading() throws Exception {
        DiskCache cache = open();
        write(cache, 1, "old");
        Path file = entries().get(0);
        byte[] old = Files.readAllBytes(file);
        EntryWriter entry = new EntryWriter();
        entry.string("new");

        try (InputStream reader = Files.newInputStream(file)) {
            cache.replace(1, 0, entry);
            assertThat(reader.readAllBytes()).isEqualTo(old);
        }
        assertThat(read(cache, 1)).isEqualTo("new");
        try (Stream<Path> files = Files.list(Objects.requireNonNull(file.getParent()))) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void a_plain_file_is_returned_only_while_it_is_intact() throws Exception {
        DiskCache cache = open();
        assertThat(cache.readFile(1)).isNull();

        cache.writeFile(1, new byte[] {1, 2, 3});
        Path file = Objects.requireNonNull(cache.readFile(1)).toPath();
        assertThat(file).hasBinaryContent(new byte[] {1, 2, 3});
        assertThat(cache.withVersion(2).readFile(1)).isNull();

        Files.write(file, new byte[] {1, 2, 4});
        assertThat(cache.readFile(1)).isNull();
    }

    @Test
    void a_fingerprint_is_remembered_only_after_its_file_has_settled(@TempDir Path other) throws Exception {
        FileFingerprints fingerprints = new FileFingerprints(open());
        File file = Files.writeString(other.resolve("modules"), "a").toFile();

        long first = fingerprints.of(file, file.lastModified());
        assertThat(entries()).isEmpty();
        assertThat(fingerprints.of(file, Long.MAX_VALUE)).isEqualTo(first);
        assertThat(entries()).hasSize(1);
        assertThat(fingerprints.of(file)).isEqualTo(first);
    }

    @Test
    void a_remembered_fingerprint_ends_with_a_write_that_keeps_the_size_and_the_date(@TempDir Path other)
            throws Exception {
        FileFingerprints fingerprints = new FileFingerprints(open());
        Path file = Files.writeString(other.resolve("modules"), "a");
        FileTime date = Files.getLastModifiedTime(file);
        Object changed = Files.getAttribute(file, "unix:ctime");
        long first = fingerprints.of(file.toFile(), Long.MAX_VALUE);

        while (Files.getAttribute(file, "unix:ctime").equals(changed)) {
            Files.setLastModifiedTime(Files.writeString(file, "b"), date);
        }

        assertThat(fingerprints.of(file.toFile())).isNotEqualTo(first);
    }

    @Test
    void values_survive_encoding() {
        EntryWriter out = new EntryWriter();
        List<String> strings = List.of("", "plain", "größe \ud800", "plain");
        List<Long> numbers = List.of(0L, 127L, 128L, -1L, Long.MIN_VALUE);
        strings.forEach(out::string);
        numbers.forEach(out::number);
        out.bytes(new byte[5000]);

        EntryReader in = new EntryReader(out.toBytes());
        strings.forEach(string -> assertThat(in.string()).isEqualTo(string));
        numbers.forEach(number -> assertThat(in.number()).isEqualTo(number));
        assertThat(in.bytes()).hasSize(5000);
    }

    @Test
    void an_entry_is_visible_only_to_its_own_version() throws Exception {
        write(open(), 7, "seven");

        assertThat(read(open(), 7)).isEqualTo("seven");
        assertThat(read(open(2, LIMIT_ENTRIES), 7)).isNull();
    }

    @Test
    void every_truncation_and_every_changed_byte_is_a_miss_that_a_write_repairs() throws Exception {
        DiskCache cache = open();
        write(cache, 7, "seven");
        Path file = entries().get(0);
        byte[] intact = Files.readAllBytes(file);

        for (int i = 0; i < intact.length; i++) {
            Files.write(file, Arrays.copyOf(intact, i));
            assertThat(read(cache, 7)).isNull();
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            Files.write(file, changed);
            assertThat(read(cache, 7)).isNull();
        }
        write(cache, 7, "seven");
        assertThat(read(cache, 7)).isEqualTo("seven");
    }

    @Test
    void the_file_of_another_key_is_a_miss() throws Exception {
        DiskCache cache = open();
        write(cache, 1, "one");
        write(cache, 2, "two");
        Files.copy(entries().get(0), entries().get(1), StandardCopyOption.REPLACE_EXISTING);

        assertThat(read(cache, 2)).isNull();
    }

    @Test
    void users_of_one_folder_share_its_size_limit() throws Exception {
        List<DiskCache> caches = List.of(open(), open(2, LIMIT_ENTRIES));
        for (int key = 0; key < 3 * LIMIT_ENTRIES; key++) {
            write(caches.get(key % 2), key, "text");
        }

        assertThat(entries()).hasSize(LIMIT_ENTRIES);
    }

    @Test
    void opening_a_full_cache_deletes_the_least_recently_used_entries_and_no_other_file() throws Exception {
        DiskCache cache = open();
        IntStream.range(0, LIMIT_ENTRIES).forEach(key -> write(cache, key, "text"));
        List<Path> files = entries();
        for (int i = 0; i < files.size(); i++) {
            FileTime read = FileTime.fromMillis(1000L * (100 - i));
            Files.getFileAttributeView(files.get(i), BasicFileAttributeView.class)
                    .setTimes(FileTime.fromMillis(0), read, null);
        }
        Path foreign = Files.writeString(files.get(0).resolveSibling("notes.txt"), "mine");
        Files.setLastModifiedTime(foreign, FileTime.fromMillis(0));

        write(open(), 99, "new");

        assertThat(entries()).hasSize(LIMIT_ENTRIES / 2 + 1).containsAll(files.subList(0, LIMIT_ENTRIES / 2));
        assertThat(foreign).exists();
    }

    @Test
    void the_size_is_counted_again_if_its_file_is_lost() throws Exception {
        DiskCache cache = open();
        IntStream.range(0, 5).forEach(key -> write(cache, key, "text"));
        Files.delete(folder.resolve("rewritten/usage"));

        DiskCache later = open();
        IntStream.range(5, 3 * LIMIT_ENTRIES).forEach(key -> write(later, key, "text"));

        assertThat(entries()).hasSize(LIMIT_ENTRIES);
    }

    @Test
    void deleting_the_cache_while_it_is_in_use_causes_only_misses() throws Exception {
        DiskCache cache = open();
        Files.move(folder.resolve("rewritten"), folder.resolve("deleted"));

        write(cache, 7, "seven");

        assertThat(read(cache, 7)).isNull();
    }

    @Test
    @Tag("live")
    void concurrent_users_never_read_a_mixture_of_entries() throws Exception {
        List<String> texts = List.of("a".repeat(20_000), "b".repeat(9_000));
        List<DiskCache> caches = List.of(open(1, 100_000), open(1, 100_000));
        List<Thread> threads = IntStream.range(0, 2)
                .mapToObj(user -> new Thread(
                        () -> IntStream.range(0, 100).forEach(any -> write(caches.get(user), 7, texts.get(user)))))
                .toList();
        threads.forEach(Thread::start);

        while (threads.stream().anyMatch(Thread::isAlive)) {
            String text = read(caches.get(0), 7);
            assertThat(text == null || texts.contains(text)).isTrue();
        }
    }
}
