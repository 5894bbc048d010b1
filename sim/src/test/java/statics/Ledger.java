package statics;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A helper that cannot be distinguished from a store. */
final class Ledger {
    static final List<String> VIOLATIONS = new ArrayList<>();

    private Ledger() {}

    static void check(Path path) {
        if (!Files.exists(path)) {
            VIOLATIONS.add("missing " + path);
        }
    }

    static List<String> violations() {
        return VIOLATIONS;
    }
}
