package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.observe.WrongData;
import java.util.List;
import java.util.stream.Stream;

/**
 * One kind of wrong data in a run.
 *
 * @param step the request that the report names
 * @param identity names the request and the tables.
 */
public record Difference(int step, String identity, Evidence evidence, WrongData data) {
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
