package statics;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A helper that only names files. */
final class Names {
    static final List<String> SEEN = new ArrayList<>();

    private Names() {}

    static void add(Path path) {
        SEEN.add(Disk.normalize(path.toString()));
    }
}
