package dev.ariadne.kvstore.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.Fuzz;
import dev.ariadne.raft.codec.Mutator;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.RandomGenerator;

class KvFuzzTest {
    private static final int SAMPLES = 200;

    /** Throws if the input is invalid. */
    private interface Decoder<T> {
        T decode(Bytes form) throws CodecException;
    }

    @Example
    void corrupted_commands_are_decoded_or_rejected() throws Exception {
        fuzz("commands", KvArbitraries.commands(), KvCodec::encode, KvCodec::decodeCommand);
    }

    @Example
    void corrupted_results_are_decoded_or_rejected() throws Exception {
        fuzz("results", KvArbitraries.results(), KvCodec::encode, KvCodec::decodeResult);
    }

    @Example
    void corrupted_requests_are_decoded_or_rejected() throws Exception {
        fuzz("requests", KvArbitraries.requests(), KvCodec::encode, KvCodec::decodeRequest);
    }

    @Example
    void corrupted_replies_are_decoded_or_rejected() throws Exception {
        fuzz("replies", KvArbitraries.replies(), KvCodec::encode, KvCodec::decodeReply);
    }

    private static <T> void fuzz(String name, Arbitrary<T> values, Function<T, Bytes> encoder, Decoder<T> decoder)
            throws Exception {
        Random random = new Random(1);
        RandomGenerator<T> generator = values.generator(SAMPLES);
        List<byte[]> valid = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            valid.add(encoder.apply(generator.next(random).value()).toByteArray());
        }
        new Fuzz(name, CodecException.class, 1 << 15, 32).run(valid, Mutator::seal, input -> {
            T value = decoder.decode(Bytes.wrap(input));
            assertThat(encoder.apply(value)).isEqualTo(Bytes.wrap(input));
        });
    }
}
