package statics;

import java.util.ArrayList;
import java.util.List;

/** A store that does its I/O through another class. */
final class Rows {
    static final List<String> FORMATS = List.of("text");
    static final List<String> ROWS = new ArrayList<>();

    private Rows() {}

    static int put() {
        ROWS.add("row " + Disk.exists("/rows"));
        return ROWS.size();
    }
}
