package frameworks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import net.jpountz.lz4.LZ4Factory;
import org.xerial.snappy.Snappy;

/** A JVM binds a native library to one class loader, so each test uses its library on two machines and in two seeds. */
class CompressionTest {
    private interface Codec {
        byte[] apply(byte[] input) throws IOException;
    }

    private final byte[] text = "one thread through the maze; ".repeat(200).getBytes(StandardCharsets.UTF_8);
    private byte[] compressed;

    @SimTest(seeds = 2)
    void zstd_loads(Sim sim) {
        roundTrip(sim, "zstd", input -> Zstd.compress(input), input -> Zstd.decompress(input, text.length));
    }

    @SimTest(seeds = 2)
    void snappy_loads(Sim sim) {
        roundTrip(sim, "snappy", input -> Snappy.compress(input), input -> Snappy.uncompress(input));
    }

    @SimTest(seeds = 2)
    void native_lz4_loads(Sim sim) {
        roundTrip(
                sim,
                "lz4",
                input -> LZ4Factory.nativeInstance().fastCompressor().compress(input),
                input -> LZ4Factory.nativeInstance().safeDecompressor().decompress(input, text.length));
    }

    private void roundTrip(Sim sim, String name, Codec compress, Codec decompress) {
        sim.client("writer", client -> compressed = compress.apply(text));
        sim.run();
        assertTrue(compressed.length < text.length / 4);
        sim.client("reader", client -> assertArrayEquals(text, decompress.apply(compressed)));
        sim.run();
        Runs.printHash(sim, name);
    }
}
