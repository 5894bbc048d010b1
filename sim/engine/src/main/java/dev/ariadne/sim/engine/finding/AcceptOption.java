package dev.ariadne.sim.engine.finding;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.option.SimOption;
import java.util.List;
import java.util.Set;

/**
 * The value of {@code -Dsim.accept}, which selects the findings that get new entries.
 *
 * @param chosen is empty unless the mode is {@link Mode#CHOSEN}
 */
public record AcceptOption(Mode mode, Set<FindingId> chosen) {
    static final AcceptOption OFF = new AcceptOption(Mode.OFF, Set.of());

    private static final String MIGRATE = "migrate";

    /** The options that decide which findings a search reaches. */
    private static final List<SimOption> OF_SEARCH =
            List.of(SimOption.ALL, SimOption.SEEDS, SimOption.TIME, SimOption.CPU);

    /** The findings that get new entries. */
    public enum Mode {
        OFF,
        ALL,

        /** The findings that succeed the entries of an earlier version. */
        MIGRATE,

        /** The findings whose IDs the option lists. */
        CHOSEN
    }

    /** @throws BadSettingException if the value is invalid */
    public static AcceptOption of(Options options) {
        String value = options.get(SimOption.ACCEPT).orElse("false");
        return switch (value) {
            case "false" -> OFF;
            case "", "true" -> new AcceptOption(Mode.ALL, Set.of());
            case MIGRATE -> new AcceptOption(Mode.MIGRATE, Set.of());
            default ->
                new AcceptOption(
                        Mode.CHOSEN,
                        Splitter.on(',')
                                .trimResults()
                                .splitToStream(value)
                                .map(word -> FindingId.parse(word)
                                        .filter(id -> !id.isWildcard())
                                        .orElseThrow(() -> new BadSettingException(options.name(SimOption.ACCEPT)
                                                + " must be true, false, migrate or the IDs of findings, but is '"
                                                + value + "'")))
                                .collect(ImmutableSet.toImmutableSet()));
        };
    }

    /** Returns the command that repeats the current search, and migrates its entries. */
    public static String migration(ReplayLine test, Options options) {
        ReplayLine line = test;
        for (SimOption option : OF_SEARCH) {
            String value = options.get(option).orElse(null);
            line = value == null ? line : line.with(option, value);
        }
        return line.with(SimOption.ACCEPT, MIGRATE).text();
    }

    /** Returns whether the user has selected a finding for acceptance, even if the file has no entry for it. */
    boolean selects(FindingId id) {
        return mode == Mode.ALL || chosen.contains(id);
    }
}
