package dev.ariadne.scenarios.machines.store;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps large values out of plans and histories. There, the name {@code v1.7*4096} stands for a value of 4,096 bytes: the name itself, followed by
 * letters that depend on the name and on their position.
 */
public final class LargeValues {
    private static final Pattern NAME = Pattern.compile("[\\w.]{1,20}\\*(\\d{2,7})");
    private static final int NAME_BYTES_MAX = 28;

    private LargeValues() {}

    public static String name(String value, int bytes) {
        return value + "*" + bytes;
    }

    /** Replaces each name in an operation with its value. */
    public static KvOperation expand(KvOperation operation) {
        if (operation instanceof KvOperation.Put put) {
            return new KvOperation.Put(put.key(), expand(put.value()));
        } else if (operation instanceof KvOperation.CompareAndSet swap) {
            Bytes expected = swap.expected();
            return new KvOperation.CompareAndSet(
                    swap.key(), expected == null ? null : expand(expected), expand(swap.value()));
        } else if (operation instanceof KvOperation.IfRevision condition) {
            return new KvOperation.IfRevision(condition.revision(), (KvOperation.Update) expand(condition.then()));
        }
        return operation;
    }

    public static Bytes expand(Bytes name) {
        Matcher large = NAME.matcher(name.toUtf8());
        if (!large.matches()) {
            return name;
        }
        byte[] value = Arrays.copyOf(name.toByteArray(), Math.max(name.length(), Integer.parseInt(large.group(1))));
        int state = large.group().hashCode();
        for (int i = name.length(); i < value.length; i++) {
            state = state * 1_664_525 + 1_013_904_223;
            value[i] = (byte) ('a' + (state >>> 28));
        }
        return Bytes.wrap(value);
    }

    /** Replaces each large value in a result with its name. */
    public static Result abbreviate(Result result) {
        if (result instanceof Result.Value read) {
            return new Result.Value(abbreviateNullable(read.value()), read.revision());
        } else if (result instanceof Result.NotSwapped miss) {
            return new Result.NotSwapped(abbreviateNullable(miss.actual()));
        } else if (result instanceof Result.Page page) {
            return new Result.Page(
                    page.pairs().stream()
                            .map(pair -> new Result.Pair(pair.key(), abbreviate(pair.value()), pair.revision()))
                            .toList(),
                    page.more(),
                    page.revision());
        } else if (result instanceof Result.Changes found) {
            return new Result.Changes(
                    found.changes().stream()
                            .map(change -> new Result.Change(
                                    change.key(), abbreviateNullable(change.value()), change.revision()))
                            .toList(),
                    found.revision());
        }
        return result;
    }

    private static @Nullable Bytes abbreviateNullable(@Nullable Bytes value) {
        return value == null ? null : abbreviate(value);
    }

    /** A corrupted value gets a name that no client has written, so that the history is not linearizable. */
    public static Bytes abbreviate(Bytes value) {
        Matcher large = NAME.matcher(Bytes.copyOf(value.buffer().limit(Math.min(value.length(), NAME_BYTES_MAX)))
                .toUtf8());
        if (!large.lookingAt()) {
            return value;
        }
        Bytes name = Bytes.utf8(large.group());
        return expand(name).equals(value) ? name : Bytes.utf8("corrupted " + large.group());
    }
}
