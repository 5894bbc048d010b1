package dev.ariadne.sim.containers;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Fills MySQL's tables of time zones from the JDK's rules. The images use a program for this, which the server's package may lack. */
final class TimeZoneTables {
    /** The tables cover the range of MySQL's type TIMESTAMP. */
    private static final Instant END = Instant.ofEpochSecond(Integer.MAX_VALUE);

    private TimeZoneTables() {}

    /** Returns the statements for the database "mysql". Names with equal rules share their rows. */
    static List<String> statements() {
        Map<ZoneRules, List<String>> namesByRules = new LinkedHashMap<>();
        for (String name : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
            namesByRules
                    .computeIfAbsent(ZoneId.of(name).getRules(), any -> new ArrayList<>())
                    .add(name);
        }
        List<String> zones = new ArrayList<>();
        List<String> names = new ArrayList<>();
        List<String> types = new ArrayList<>();
        List<String> transitions = new ArrayList<>();
        namesByRules.forEach((rules, own) -> {
            int zone = zones.size() + 1;
            zones.add("(" + zone + ",'N')");
            own.forEach(name -> names.add("('" + name + "'," + zone + ")"));
            List<Integer> offsets = new ArrayList<>();
            for (Instant time = Instant.EPOCH; time.isBefore(END); time = nextChange(rules, time)) {
                int offset = rules.getOffset(time).getTotalSeconds();
                if (!offsets.contains(offset)) {
                    types.add("(" + zone + "," + offsets.size() + "," + offset + ",0,'')");
                    offsets.add(offset);
                }
                if (time.isAfter(Instant.EPOCH)) { // the first type applies before the first transition
                    transitions.add("(" + zone + "," + time.getEpochSecond() + "," + offsets.indexOf(offset) + ")");
                }
            }
        });
        return List.of(
                "set sql_log_bin = 0",
                "insert into time_zone values " + String.join(",", zones),
                "insert into time_zone_name values " + String.join(",", names),
                "insert into time_zone_transition_type values " + String.join(",", types),
                "insert into time_zone_transition values " + String.join(",", transitions));
    }

    private static Instant nextChange(ZoneRules rules, Instant time) {
        ZoneOffsetTransition next = rules.nextTransition(time);
        return next == null ? END : next.getInstant();
    }
}
