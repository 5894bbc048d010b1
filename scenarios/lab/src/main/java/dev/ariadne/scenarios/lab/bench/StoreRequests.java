package dev.ariadne.scenarios.lab.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.raft.log.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Pre-encoded benchmark requests with 16-byte keys and 100-byte values. */
final class StoreRequests {
    private static final byte[] VALUE = "v".repeat(100).getBytes(ISO_8859_1);

    private StoreRequests() {}

    static List<byte[]> puts(int keys) {
        return each(keys, key -> request("PUT", "/v1/kv/" + key, new String(VALUE, ISO_8859_1)));
    }

    /** @param query the query string including its question mark, or an empty string */
    static List<byte[]> gets(int keys, String query) {
        return each(keys, key -> request("GET", "/v1/kv/" + key + query, ""));
    }

    /** Returns puts for etcd's JSON gateway, which encodes keys and values in Base64. */
    static List<byte[]> etcdPuts(int keys) {
        return each(
                keys,
                key -> request(
                        "POST",
                        "/v3/kv/put",
                        "{\"key\":\"" + base64(key.getBytes(ISO_8859_1)) + "\",\"value\":\"" + base64(VALUE) + "\"}"));
    }

    static List<byte[]> etcdGets(int keys) {
        return each(
                keys, key -> request("POST", "/v3/kv/range", "{\"key\":\"" + base64(key.getBytes(ISO_8859_1)) + "\"}"));
    }

    static List<byte[]> grpcPuts(int keys) {
        return each(keys, key -> GrpcDialect.call("/etcdserverpb.KV/Put", fields(key.getBytes(ISO_8859_1), VALUE)));
    }

    static List<byte[]> grpcGets(int keys) {
        return each(keys, key -> GrpcDialect.call("/etcdserverpb.KV/Range", fields(key.getBytes(ISO_8859_1))));
    }

    static List<KvOperation> javaPuts(int keys) {
        return each(keys, key -> new Put(Bytes.utf8(key), Bytes.copyOf(VALUE)));
    }

    static List<KvOperation> javaGets(int keys) {
        return each(keys, key -> new Get(Bytes.utf8(key)));
    }

    /** Returns the argument lists for jetcd's {@code put} method. */
    static List<List<byte[]>> jetcdPuts(int keys) {
        return each(keys, key -> List.of(key.getBytes(ISO_8859_1), VALUE));
    }

    static List<List<byte[]>> jetcdGets(int keys) {
        return each(keys, key -> List.of(key.getBytes(ISO_8859_1)));
    }

    /** Encodes a Protocol Buffers message with the values as fields 1, 2 and so on. Each must fit in 127 bytes. */
    private static byte[] fields(byte[]... values) {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        for (int i = 0; i < values.length; i++) {
            message.write((i + 1) << 3 | 2);
            message.write(values[i].length);
            message.writeBytes(values[i]);
        }
        return message.toByteArray();
    }

    private static <T> List<T> each(int keys, Function<String, T> request) {
        List<T> all = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
            all.add(request.apply(String.format(Locale.ROOT, "key-%012d", i)));
        }
        return all;
    }

    private static byte[] request(String method, String target, String body) {
        String length = body.isEmpty() ? "" : "Content-Length: " + body.length() + "\r\n";
        return (method + " " + target + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + length + "\r\n" + body)
                .getBytes(ISO_8859_1);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
