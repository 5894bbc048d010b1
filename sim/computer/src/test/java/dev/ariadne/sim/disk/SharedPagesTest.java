package dev.ariadne.sim.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The visible data, the durable data and the model of a Linux file system share the pages on which they agree. */
class SharedPagesTest {
    private static final int SIZE = 1 << 20;

    @ParameterizedTest
    @EnumSource(DiskModel.class)
    void synced_file_takes_its_size_in_memory_once(DiskModel model) throws Exception {
        DiskRig rig = new DiskRig();
        rig.disk.use(model);
        DiskFile file = rig.file("data", new byte[0]);
        Random random = new Random(1);

        for (int position = 0; position < SIZE; position += 1_000) {
            write(file, position, random);
        }
        sync(rig, file);
        assertThat(bytesIn(rig.disk)).isBetween((long) SIZE, SIZE * 11L / 10);

        for (int i = 0; i < 500; i++) {
            write(file, random.nextInt(SIZE - 1_000), random);
        }
        sync(rig, file);
        assertThat(bytesIn(rig.disk)).isBetween((long) SIZE, SIZE * 11L / 10);

        rig.crash(rig.now(), Crash.POWER_FAILURE);
        assertThat(bytesIn(rig.disk)).isBetween((long) SIZE, SIZE * 11L / 10);
    }

    @ParameterizedTest
    @EnumSource(DiskModel.class)
    void installed_file_copies_only_the_pages_that_change(DiskModel model) throws Exception {
        FileImage image = FileImage.of(new DiskRig().file("data", DiskRig.filled(SIZE, 'x')));
        DiskRig rig = new DiskRig();
        rig.disk.use(model);
        DiskFile file = rig.disk.aside(() -> {
            DiskFile created = rig.file("data", new byte[0]);
            created.install(image);
            created.sync();
            return created;
        });

        write(file, SIZE / 2, new Random(1));
        sync(rig, file);
        rig.crash(rig.now(), Crash.POWER_FAILURE);

        assertThat(DiskRig.contents(rig.disk, "data")).hasSize(SIZE);
        assertThat(bytesIn(rig.disk)).isLessThan(SIZE / 50);
    }

    private static void write(DiskFile file, int position, Random random) throws IOException {
        byte[] bytes = new byte[1_000];
        random.nextBytes(bytes);
        file.write(position, ByteBuffer.wrap(bytes));
    }

    private static void sync(DiskRig rig, DiskFile file) throws IOException {
        file.sync();
        rig.catchUp();
        file.sync(); // the disk merges durable changes at its next call
    }

    /** Adds up the lengths of the distinct byte arrays that the objects of this package refer to. */
    private static long bytesIn(SimDisk disk) throws IllegalAccessException {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> left = new ArrayDeque<>(Set.of(disk));
        long total = 0;
        while (!left.isEmpty()) {
            Object object = left.pop();
            if (!seen.add(object)) {
                continue;
            }
            if (object instanceof byte[] bytes) {
                total += bytes.length;
            } else if (object instanceof Object[] array) {
                Arrays.stream(array).filter(Objects::nonNull).forEach(left::add);
            } else if (object instanceof Iterable<?> elements) {
                elements.forEach(left::add);
            } else if (object instanceof Map<?, ?> map) {
                left.addAll(map.values());
            } else {
                addFields(object, left);
            }
        }
        return total;
    }

    private static void addFields(Object object, Deque<Object> left) throws IllegalAccessException {
        for (Class<?> type = object.getClass();
                type.getPackage() == SimDisk.class.getPackage();
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                field.setAccessible(true);
                Object value = Modifier.isStatic(field.getModifiers()) ? null : field.get(object);
                if (value != null) {
                    left.add(value);
                }
            }
        }
    }
}
