package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.knossos.Knossos;
import dev.ariadne.checker.search.AutoEngine;
import dev.ariadne.checker.search.Engine;
import dev.ariadne.checker.search.FrontierEngine;
import dev.ariadne.checker.search.WingGongLowe;
import dev.ariadne.checker.search.Zones;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Maps the values of {@code --engine} to engines. */
public final class CheckEngines {
    static final String AUTO = "auto";
    public static final String ALL = "all";

    /** Engines are created on demand, because Clojure takes a second to start. */
    private static final Map<String, Supplier<Engine>> TABLE = new LinkedHashMap<>();

    static {
        TABLE.put(AUTO, AutoEngine::new);
        TABLE.put("frontier", FrontierEngine::new);
        TABLE.put("wgl", WingGongLowe::new);
        TABLE.put("zones", Zones::new);
        TABLE.put("knossos-linear", Knossos::linear);
        TABLE.put("knossos-wgl", Knossos::wgl);
        TABLE.put("knossos", Knossos::competition);
    }

    private CheckEngines() {}

    /** The values of {@code --engine}. */
    public static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            List<String> names = new ArrayList<>(TABLE.keySet());
            names.add(ALL);
            return names.iterator();
        }
    }

    /** Returns the engine with the given name. For the name {@code all}, returns every engine except {@code auto}. */
    public static Map<String, Engine> named(String name) {
        Map<String, Engine> engines = new LinkedHashMap<>();
        TABLE.forEach((each, engine) -> {
            if (each.equals(name) || (name.equals(ALL) && !each.equals(AUTO))) {
                engines.put(each, engine.get());
            }
        });
        if (engines.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown engine '" + name + "'; the engines are " + String.join(", ", new Names()));
        }
        return engines;
    }
}
