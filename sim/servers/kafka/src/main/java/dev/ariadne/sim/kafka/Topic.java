package dev.ariadne.sim.kafka;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A topic that a test has declared. It is passed to the first broker as a properties file that is named after the topic. */
record Topic(String name, int partitions, Map<String, String> settings) {
    private static final String PARTITIONS = "@partitions";

    Topic {
        if (!name.matches("[a-zA-Z0-9._-]{1,249}") || name.equals(".") || name.equals("..")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid topic name. Use up to 249 ASCII letters, digits, '.', '_' and '-'.");
        }
        if (partitions < 1) {
            throw new IllegalArgumentException(
                    "The topic " + name + " must have at least 1 partition, but has " + partitions + ".");
        }
    }

    static Topic parse(String name, String text) {
        Map<String, String> settings = PropertiesText.parse(text);
        return new Topic(name, Integer.parseInt(Objects.requireNonNull(settings.remove(PARTITIONS))), settings);
    }

    String toText() {
        Map<String, String> all = new TreeMap<>(settings);
        all.put(PARTITIONS, Integer.toString(partitions));
        return PropertiesText.format(all);
    }
}
