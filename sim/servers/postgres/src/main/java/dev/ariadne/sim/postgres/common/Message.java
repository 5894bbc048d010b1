package dev.ariadne.sim.postgres.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A message of PostgreSQL's wire protocol. Its methods read the body in order, and throw {@link BufferUnderflowException} at its end. */
public final class Message {
    /** The type of the messages that begin a connection, which have no type byte. */
    public static final char STARTUP = 0;

    static final int SSL_REQUEST = 80877103;
    static final int GSS_REQUEST = 80877104;
    public static final int CANCEL_REQUEST = 80877102;
    private static final int PROTOCOL_3_0 = 3 << 16;

    public final char type;

    /** The offset of the message in its stream. */
    final long position;

    private final ByteBuffer body;

    public Message(char type, long position, byte[] body) {
        this.type = type;
        this.position = position;
        this.body = ByteBuffer.wrap(body);
    }

    /** @param parameters further names and values, in turns */
    public static byte[] startup(String user, String database, String... parameters) {
        List<String> words = new ArrayList<>(List.of("user", user, "database", database));
        words.addAll(List.of(parameters));
        byte[] text = (String.join("\0", words) + "\0\0").getBytes(UTF_8);
        return ByteBuffer.allocate(8 + text.length)
                .putInt(8 + text.length)
                .putInt(PROTOCOL_3_0)
                .put(text)
                .array();
    }

    public static byte[] query(String sql) {
        if (sql.indexOf(0) >= 0) {
            throw new IllegalArgumentException("SQL must not contain the character NUL.");
        }
        return new Message('Q', 0, (sql + "\0").getBytes(UTF_8)).encode();
    }

    /** Returns the error response with which the server ends a connection. */
    public static byte[] fatal(String sqlState, String text) {
        return new Message('E', 0, ("SFATAL\0VFATAL\0C" + sqlState + "\0M" + text + "\0\0").getBytes(UTF_8)).encode();
    }

    public byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate((type == STARTUP ? 4 : 5) + body.capacity());
        if (type != STARTUP) {
            bytes.put((byte) type);
        }
        return bytes.putInt(4 + body.capacity()).put(body.array()).array();
    }

    /** Returns whether this is a request for TLS or GSSAPI, after which the client sends another startup message. */
    public boolean requestsEncryption() {
        return type == STARTUP && (body.getInt(0) == SSL_REQUEST || body.getInt(0) == GSS_REQUEST);
    }

    /** Resets the read position to the start of the body. */
    public Message fromStart() {
        body.rewind();
        return this;
    }

    char readChar() {
        return (char) body.get();
    }

    int readShort() {
        return Short.toUnsignedInt(body.getShort());
    }

    public int readInt() {
        return body.getInt();
    }

    String readString() {
        int start = body.position();
        int length = 0;
        while (body.get() != 0) {
            length++;
        }
        return new String(body.array(), start, length, UTF_8);
    }

    public byte[] readRest() {
        return readBytes(body.remaining());
    }

    private byte[] readBytes(int length) {
        if (length > body.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        body.get(bytes);
        return bytes;
    }

    /** Reads a count, and that many integers of 16 or 32 bits. */
    List<Integer> readIntegers(boolean areShort) {
        List<Integer> integers = new ArrayList<>();
        for (int count = readShort(); count > 0; count--) {
            integers.add(areShort ? readShort() : readInt());
        }
        return integers;
    }

    /** Reads the values of a row or of the parameters of a statement. */
    List<byte @Nullable []> readValues() {
        List<byte @Nullable []> values = new ArrayList<>();
        for (int count = readShort(); count > 0; count--) {
            int length = readInt();
            values.add(length < 0 ? null : readBytes(length));
        }
        return values;
    }

    /** Reads the values of a row in the text format. */
    List<@Nullable String> readTexts() {
        List<@Nullable String> texts = new ArrayList<>();
        for (byte[] value : readValues()) {
            texts.add(value == null ? null : new String(value, UTF_8));
        }
        return texts;
    }

    /** Reads the parameters of a startup message. */
    public Map<String, String> readParameters() {
        Map<String, String> parameters = new TreeMap<>();
        for (String name = readString(); !name.isEmpty(); name = readString()) {
            parameters.put(name, readString());
        }
        return parameters;
    }

    /** Returns the user that a startup message names, or an empty string. */
    public String user() {
        return startupParameter("user");
    }

    /** Returns the database that a startup message selects. */
    public String database() {
        String database = startupParameter("database");
        return database.isEmpty() ? user() : database;
    }

    private String startupParameter(String name) {
        try {
            return fromStart().readInt() >> 16 == PROTOCOL_3_0 >> 16
                    ? readParameters().getOrDefault(name, "")
                    : "";
        } catch (BufferUnderflowException e) {
            return "";
        }
    }

    /** Reads an error response as text, such as {@code ERROR 40P01: deadlock detected}. */
    String readError() {
        Map<Character, String> fields = new TreeMap<>();
        for (char code; (code = readChar()) != 0; ) {
            fields.put(code, readString());
        }
        return fields.get('S') + " " + fields.get('C') + ": " + fields.get('M');
    }
}
