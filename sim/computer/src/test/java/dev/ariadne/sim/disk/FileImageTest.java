package dev.ariadne.sim.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares a file that shares the pages of an image with a file to which the same pages were written. */
class FileImageTest {
    private static final int PAGE = Inode.PAGE;

    /** The file has two segments and a partial last page. */
    private static final int SIZE = 70 * PAGE + 100;

    @ParameterizedTest
    @EnumSource(DiskModel.class)
    void installed_file_behaves_like_a_written_file(DiskModel model) throws IOException {
        DiskFile original = new DiskRig().disk.create("data");
        writePages(original);
        FileImage image = FileImage.of(original); // all seeds share it, so none of them may change it
        for (int seed = 0; seed < 20; seed++) {
            assertThat(states(model, seed, file -> file.install(image)))
                    .as("seed %d", seed)
                    .isEqualTo(states(model, seed, FileImageTest::writePages));
        }
    }

    private interface Setup {
        void fill(DiskFile file) throws IOException;
    }

    private static void writePages(DiskFile file) throws IOException {
        Random random = new Random(1);
        file.truncate(SIZE);
        for (int position = 0; position < SIZE; position += PAGE) {
            if (position / PAGE % 4 != 3) { // leaves holes
                file.write(position, randomBytes(random, Math.min(PAGE, SIZE - position)));
            }
        }
    }

    /** Applies random calls and faults, and returns the visible and the durable state after each. */
    private static List<List<Long>> states(DiskModel model, int seed, Setup setup) throws IOException {
        DiskRig rig = new DiskRig(seed);
        rig.disk.use(model);
        if (seed % 5 == 0) {
            rig.disk.create("other"); // this call is ahead of the world's clock
        }
        rig.disk.aside(() -> {
            DiskFile file = rig.disk.create("data");
            setup.fill(file);
            file.sync();
            rig.disk.syncDirectory();
            return file;
        });
        Random random = new Random(seed);
        List<List<Long>> states = new ArrayList<>();
        for (int step = 0; step < 15; step++) {
            DiskFile file = rig.disk.open("data");
            switch (random.nextInt(9)) {
                case 0 -> file.truncate(random.nextInt(SIZE + 3 * PAGE));
                case 1 -> file.syncData();
                case 2 -> rig.crash(rig.now(), Crash.POWER_FAILURE, step);
                case 3 -> rig.crash(rig.now(), Crash.PROCESS_KILL);
                case 4 -> rig.disk.rot(2, rig.world.draws("rot", step));
                default -> file.write(random.nextInt(SIZE), randomBytes(random, 1 + random.nextInt(3 * PAGE)));
            }
            long duringLastCall = Math.max(rig.world.now(), rig.now() - DiskRig.SYNC / 2);
            states.add(List.of(
                    rig.disk.digest(),
                    rig.disk.lostByPower(),
                    rig.tryPowerFailure(duringLastCall, step).digest()));
        }
        return states;
    }

    private static ByteBuffer randomBytes(Random random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
