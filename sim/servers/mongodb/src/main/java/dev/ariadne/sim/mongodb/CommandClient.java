package dev.ariadne.sim.mongodb;

import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.linux.server.FrameBuffer;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.Machine;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.bson.BSONException;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.json.JsonParseException;
import org.jspecify.annotations.Nullable;

/** Runs the test's own commands. It speaks the protocol itself, so that it works with whichever driver the program uses. */
final class CommandClient {
    private final Console console;

    CommandClient(Console console) {
        this.console = console;
    }

    private static BsonDocument parse(String json) {
        try {
            return BsonDocument.parse(json);
        } catch (JsonParseException | BSONException e) {
            throw new IllegalArgumentException(
                    "'" + Texts.clip(json, 200) + "' must be a JSON document, such as {paid: true}. " + e.getMessage(),
                    e);
        }
    }

    /** @throws IllegalStateException if the command or one of its writes fails */
    String run(Machine server, String database, String command) {
        return run(server, database, parse(command)).toJson();
    }

    private BsonDocument run(Machine server, String database, BsonDocument command) {
        BsonDocument reply = exchange(server, database, command);
        if (!isSuccess(reply)) {
            BsonValue detail = reply.get("writeErrors", reply.get("writeConcernError", reply.get("errmsg", reply)));
            throw new IllegalStateException(
                    "Cannot run " + task(server, command) + ": " + new BsonDocument("error", detail).toJson());
        }
        return reply;
    }

    /** An isolated member reports that it is the primary until it steps down, but it cannot complete a linearizable read. */
    boolean isConfirmedPrimary(Machine server) {
        return isSuccess(
                exchange(
                        server,
                        "admin",
                        parse(
                                "{find: 'system.version', limit: 1, singleBatch: true, maxTimeMS: 1000, readConcern: {level: 'linearizable'}}")));
    }

    List<String> find(Machine server, String database, String collection, String filter) {
        return find(server, database, collection, parse(filter)).stream()
                .map(BsonDocument::toJson)
                .toList();
    }

    List<@Nullable String> values(Machine server, String database, String collection, String field) {
        List<@Nullable String> values = new ArrayList<>();
        find(server, database, collection, new BsonDocument())
                .forEach(document -> values.add(text(document.get(field))));
        return values;
    }

    private static @Nullable String text(@Nullable BsonValue value) {
        if (value == null || value.isNull()) {
            return null;
        } else if (value.isString()) {
            return value.asString().getValue();
        }
        String json = new BsonDocument("v", value).toJson();
        return json.substring(json.indexOf(':') + 1, json.length() - 1).strip();
    }

    private List<BsonDocument> find(Machine server, String database, String collection, BsonDocument filter) {
        BsonString name = new BsonString(collection);
        BsonDocument command =
                new BsonDocument("find", name).append("filter", filter).append("sort", parse("{_id: 1}"));
        List<BsonDocument> documents = new ArrayList<>();
        for (String batch = "firstBatch"; ; batch = "nextBatch") {
            BsonDocument cursor = run(server, database, command).getDocument("cursor");
            cursor.getArray(batch).forEach(document -> documents.add(document.asDocument()));
            if (cursor.getInt64("id").getValue() == 0) {
                return documents;
            }
            command = new BsonDocument("getMore", cursor.getInt64("id")).append("collection", name);
        }
    }

    private static boolean isSuccess(BsonDocument reply) {
        return reply.getNumber("ok").intValue() == 1
                && !reply.containsKey("writeErrors")
                && !reply.containsKey("writeConcernError");
    }

    /** Only bytes pass to the console's machine, because the BSON library is not rewritten for a machine. */
    private BsonDocument exchange(Machine server, String database, BsonDocument command) {
        BsonDocument addressed = command.clone();
        addressed.putIfAbsent("$db", new BsonString(database));
        byte[] request = Messages.encode(addressed);
        String host = server.name();
        FrameBuffer replies = Messages.buffer();
        return Messages.decode(console.call(task(server, command), () -> {
            try (Socket socket = new Socket(host, MongoDb.PORT)) {
                socket.getOutputStream().write(request);
                return replies.read(socket.getInputStream());
            }
        }));
    }

    private static String task(Machine server, BsonDocument command) {
        return Texts.clip(command.toJson(), 200) + " on " + server.name();
    }
}
