package dev.ariadne.sim.effects;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.observe.WrongData;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * One kind of wrong or doubtful data in a run.
 *
 * @param step the request that the report names
 * @param identity names the request and the tables. Version 0.6.0 identified a finding by this text, so it must not change.
 */
@Internal
public record Difference(int step, String identity, Evidence evidence, WrongData data) {
    /**
     * Returns a difference that has no table of rows.
     *
     * @param headline is a sentence without its period. It contains no count and no ID of an operation.
     * @param lines follow the headline. For a question, the last line says when the difference is harmless and when it is a bug.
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
