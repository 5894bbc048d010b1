package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.observe.WrongData;
import java.util.List;
import java.util.stream.Stream;

/**
 * One kind of wrong data in a run.
 *
 * @param step the request that the report names
 * @param identity names the request and the tables. Version 0.6.0 identified a finding by this text, so it must not change.
 * @param formers the other IDs that version 0.7.0 may have given this difference
 */
public record Difference(int step, String identity, Evidence evidence, WrongData data, List<Former> formers) {
    /** The parts of the ID that version 0.7.0 gave a difference. Users keep that ID in their accepted findings. */
    public record Former(String title, int step, Evidence evidence) {
        static Former failure(int step, Evidence evidence) {
            return new Former(GenericCheck.WRONG_DATA.title, step, evidence);
        }

        /** Returns the ID that all differences without evidence shared for one request. */
        static Former withoutEvidence(int step) {
            return failure(step, Evidence.NONE);
        }

        static Former doubtfulData(int step, Evidence evidence) {
            return new Former("Doubtful data", step, evidence);
        }
    }

    public Difference(int step, String identity, Evidence evidence, WrongData data) {
        this(step, identity, evidence, data, List.of());
    }

    Difference formerly(Former old) {
        return new Difference(step, identity, evidence, data, List.of(old));
    }

    /**
     * Returns a difference that has no table of rows.
     *
     * @param headline is a sentence without its period. It contains no count and no ID of an operation.
     * @param lines follow the headline.
     */
    static Difference of(int step, String headline, Evidence evidence, List<String> lines) {
        List<String> all =
                Stream.concat(Stream.of(headline + "."), lines.stream()).toList();
        WrongData.Parts parts = new WrongData.Parts(all, List.of(), List.of());
        return new Difference(
                step,
                headline,
                evidence,
                new WrongData(String.join("\n", all), List.of(), List.of(), List.of(), List.of(), 0, parts));
    }
}
