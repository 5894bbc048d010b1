package dev.ariadne.scenarios.etcd;

import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.HttpMessage;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An operation of our store as a call of etcd's JSON gateway. The gateway encodes keys and values in Base64, writes numbers as strings, and
 * omits fields that are zero, false or empty.
 *
 * @param method the last segment of the path
 * @param decoder converts the response to the result that our store would return
 */
record GatewayCall(String method, String body, Function<Json, Result> decoder) {
    /** The lowest key. As the end of a range, it stands for all keys. */
    private static final Bytes ZERO = Bytes.copyOf(new byte[1]);

    /**
     * Translates an operation.
     *
     * @param serializable whether a read may return the server's local state
     * @throws IllegalArgumentException if the operation has no translation
     */
    static GatewayCall of(KvOperation operation, boolean serializable) {
        if (operation instanceof KvOperation.Get get) {
            return new GatewayCall(
                    "range",
                    "{%s,\"serializable\":%s}".formatted(field("key", get.key()), serializable),
                    GatewayCall::value);
        } else if (operation instanceof KvOperation.Range range) {
            return range(range, serializable);
        } else if (operation instanceof KvOperation.Stale stale) {
            return of(stale.read(), true);
        } else if (operation instanceof KvOperation.Put put) {
            return new GatewayCall("put", pair(put.key(), put.value()), json -> new Result.Written(json.revision()));
        } else if (operation instanceof KvOperation.Delete delete) {
            return new GatewayCall(
                    "deleterange",
                    "{" + field("key", delete.key()) + "}",
                    json -> new Result.Deleted(json.number("deleted") > 0));
        } else if (operation instanceof KvOperation.CompareAndSet swap) {
            Bytes expected = swap.expected();
            return new GatewayCall(
                    "txn",
                    putIf(
                            expected == null ? hasRevision(0) : "\"target\":\"VALUE\"," + field("value", expected),
                            swap.key(),
                            swap.value()),
                    json -> json.flag("succeeded")
                            ? new Result.Swapped(json.revision())
                            : new Result.NotSwapped(actual(json).value()));
        } else if (operation instanceof KvOperation.IfRevision guard && guard.then() instanceof KvOperation.Put put) {
            return new GatewayCall(
                    "txn",
                    putIf(hasRevision(guard.revision()), put.key(), put.value()),
                    json -> json.flag("succeeded")
                            ? new Result.Written(json.revision())
                            : new Result.RevisionDiffers(actual(json).revision()));
        }
        throw new IllegalArgumentException("the scenario etcd does not support " + operation);
    }

    /** Returns the HTTP request. */
    HttpMessage request() {
        return new HttpMessage("POST /v3/kv/" + method + " HTTP/1.1\r\nHost: etcd\r\n", Bytes.utf8(body));
    }

    /** Decodes the body of a successful response. */
    Result result(String response) {
        return decoder.apply(Json.of(JsonParser.parseOne("etcd's response", response)));
    }

    private static GatewayCall range(KvOperation.Range range, boolean serializable) {
        Bytes after = range.after();
        Bytes next = after == null ? ZERO : Bytes.wrap(Arrays.copyOf(after.toByteArray(), after.length() + 1));
        Bytes from = range.prefix().compareTo(next) > 0 ? range.prefix() : next;
        return new GatewayCall(
                "range",
                "{%s,%s,\"limit\":%s,\"serializable\":%s}"
                        .formatted(
                                field("key", from),
                                field("range_end", endOf(range.prefix())),
                                range.limit(),
                                serializable),
                json -> new Result.Page(pairs(json), json.flag("more"), json.revision()));
    }

    /** Returns the first key after all keys with a prefix. The prefix is UTF-8, so its last byte cannot overflow. */
    private static Bytes endOf(Bytes prefix) {
        if (prefix.isEmpty()) {
            return ZERO;
        }
        byte[] end = prefix.toByteArray();
        end[end.length - 1]++;
        return Bytes.wrap(end);
    }

    /** Returns a transaction that writes the key if the comparison holds, and otherwise reads the key. */
    private static String putIf(String comparison, Bytes key, Bytes value) {
        return "{\"compare\":[{%s,%s}],\"success\":[{\"request_put\":%s}],\"failure\":[{\"request_range\":{%s}}]}"
                .formatted(field("key", key), comparison, pair(key, value), field("key", key));
    }

    /** @param revision the revision of the key's last change, or 0 for an absent key */
    private static String hasRevision(long revision) {
        return "\"target\":\"MOD\",\"mod_revision\":" + revision;
    }

    private static String pair(Bytes key, Bytes value) {
        return "{" + field("key", key) + "," + field("value", value) + "}";
    }

    private static String field(String name, Bytes value) {
        return "\"" + name + "\":\"" + Base64.getEncoder().encodeToString(value.toByteArray()) + "\"";
    }

    /** Returns the value that a transaction read after its comparison failed. */
    private static Result.Value actual(Json transaction) {
        return value(transaction.list("responses").get(0).object("response_range"));
    }

    private static Result.Value value(Json range) {
        return pairs(range).stream()
                .map(pair -> new Result.Value(pair.value(), pair.revision()))
                .findFirst()
                .orElse(new Result.Value(null, 0));
    }

    private static List<Result.Pair> pairs(Json range) {
        return range.list("kvs").stream()
                .map(pair -> new Result.Pair(pair.bytes("key"), pair.bytes("value"), pair.number("mod_revision")))
                .toList();
    }

    /** An object in a response, whose omitted fields have their default values. */
    record Json(Map<?, ?> fields) {
        static Json of(@Nullable Object parsed) {
            return new Json((Map<?, ?>) Objects.requireNonNull(parsed));
        }

        Json object(String name) {
            return of(fields.get(name));
        }

        List<Json> list(String name) {
            return fields.get(name) instanceof List<?> list
                    ? list.stream().map(Json::of).toList()
                    : List.of();
        }

        long number(String name) {
            return Long.parseLong(Objects.toString(fields.get(name), "0"));
        }

        boolean flag(String name) {
            return Objects.equals(fields.get(name), true);
        }

        Bytes bytes(String name) {
            return Bytes.wrap(Base64.getDecoder().decode(Objects.toString(fields.get(name), "")));
        }

        /** Returns the revision of the store after the call. */
        long revision() {
            return object("header").number("revision");
        }
    }
}
