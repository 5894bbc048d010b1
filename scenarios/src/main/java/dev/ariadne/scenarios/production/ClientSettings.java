package dev.ariadne.scenarios.production;

import dev.ariadne.sim.world.Draws;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The settings of a run that concern its clients. */
record ClientSettings(Mix mix, Protection protection) {
    private static final String MIX = "requests";
    private static final String PROTECTION = "security";

    /** The requests of the readers. */
    enum Mix {
        /** Only gets, puts, deletes and compare-and-sets in their simplest form. */
        PLAIN,
        /** All requests of the HTTP API, or all methods of {@code Replica}. */
        VARIED,
        /** The store's Java clients send some of the requests. Their threads make a run more expensive. */
        JAVA
    }

    enum Protection {
        NONE,
        TOKENS,
        /** Tokens, and certificates for peers, servers and some clients. */
        TLS
    }

    static ClientSettings generate(long seed, boolean runsStore) {
        Draws draws = Draws.of(seed, "production.clients");
        Protection protection = draws.nextInt(6) == 0
                ? Protection.TLS
                : runsStore && draws.nextBoolean() ? Protection.TOKENS : Protection.NONE;
        return new ClientSettings(
                runsStore && (protection == Protection.TLS || draws.nextInt(3) > 0) ? Mix.JAVA : Mix.VARIED,
                protection);
    }

    /** Returns the plan lines of the situations that concern the store's clients. They are expensive, so most seeds have none. */
    Stream<String> situations(long seed, int sessions) {
        Draws draws = Draws.of(seed, "production.client-situations");
        int choice = mix == Mix.JAVA ? draws.nextInt(5) : -1;
        if (choice == 0 && sessions >= ClientSession.AMPLE_SESSIONS) {
            return Stream.of(Situation.PREFIX + "client-burst puts=" + (sessions + draws.nextInt(20, 200)));
        }
        return Stream.empty();
    }

    static ClientSettings fromText(Map<String, String> knobs) {
        return new ClientSettings(
                Parameters.constant("knob " + MIX, Mix.class, knobs.getOrDefault(MIX, "plain")),
                Parameters.constant("knob " + PROTECTION, Protection.class, knobs.getOrDefault(PROTECTION, "none")));
    }

    /** Returns the given knobs together with these settings. */
    SortedMap<String, String> addTo(Map<String, String> others) {
        SortedMap<String, String> knobs = new TreeMap<>(others);
        knobs.put(MIX, Parameters.word(mix));
        knobs.put(PROTECTION, Parameters.word(protection));
        return knobs;
    }

    boolean isVaried() {
        return mix != Mix.PLAIN;
    }
}
