package dev.ariadne.sim.network;

import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The table of links, indexed by sender and then by receiver. Each link is created on first use. */
final class Links {
    /** Creates a link, or throws if an endpoint is invalid. */
    private final BiFunction<Integer, Integer, Link> maker;

    private @Nullable Link[][] rows = new @Nullable Link[0][];

    Links(BiFunction<Integer, Integer, Link> maker) {
        this.maker = maker;
    }

    /** Returns the link, or null if it has never been used. */
    @Nullable
    Link find(int from, int to) {
        if (from >= 0 && from < rows.length) {
            @Nullable Link[] row = rows[from];
            return row != null && to >= 0 && to < row.length ? row[to] : null;
        }
        return null;
    }

    Link at(int from, int to) {
        Link link = find(from, to);
        return link != null ? link : make(from, to);
    }

    private Link make(int from, int to) {
        Link link = maker.apply(from, to);
        if (from >= rows.length) {
            rows = Arrays.copyOf(rows, 2 * from + 1);
        }
        @Nullable Link[] row = rows[from];
        row = row == null ? new @Nullable Link[to + 1] : row;
        row = to < row.length ? row : Arrays.copyOf(row, 2 * to + 1);
        row[to] = link;
        rows[from] = row;
        return link;
    }

    /** Visits the links in order of sender, then of receiver. */
    void forEach(Consumer<Link> action) {
        for (@Nullable Link[] row : rows) {
            if (row == null) {
                continue;
            }
            for (Link link : row) {
                if (link != null) {
                    action.accept(link);
                }
            }
        }
    }
}
