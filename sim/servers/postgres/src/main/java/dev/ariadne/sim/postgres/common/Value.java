package dev.ariadne.sim.postgres.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A parameter or a result, as it was transmitted.
 *
 * @param type the OID of the type, or 0 if it is unknown
 * @param bytes null for SQL's NULL
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Value(int type, boolean isBinary, byte @Nullable [] bytes) {
    private static final int BOOL = 16;
    private static final int NAME = 19;
    private static final int INT8 = 20;
    private static final int INT2 = 21;
    private static final int INT4 = 23;
    private static final int TEXT = 25;
    private static final int FLOAT4 = 700;
    private static final int FLOAT8 = 701;
    private static final int BPCHAR = 1042;
    private static final int VARCHAR = 1043;
    private static final int DATE = 1082;
    private static final int TIMESTAMP = 1114;
    private static final int TIMESTAMPTZ = 1184;
    private static final int NUMERIC = 1700;
    private static final int UUID_TYPE = 2950;

    private static final LocalDateTime EPOCH = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final int NUMERIC_NEGATIVE = 0x4000;
    private static final BigInteger NUMERIC_BASE = BigInteger.valueOf(10_000);

    /** Returns the value as text. A binary value of an uncommon type is shown in hexadecimal. */
    String text() {
        if (bytes == null) {
            return "NULL";
        } else if (!isBinary) {
            return new String(bytes, UTF_8);
        }
        try {
            return decode(bytes);
        } catch (BufferUnderflowException | DateTimeException e) {
            return hex(bytes);
        }
    }

    /** Returns the value as it would be written in a statement. */
    String literal() {
        String text = text();
        boolean isString = type == TEXT || type == VARCHAR || type == BPCHAR;
        return bytes == null || (!isString && text.matches("-?\\d+(\\.\\d+)?"))
                ? text
                : "'" + text.replace("'", "''") + "'";
    }

    private String decode(byte[] binary) {
        ByteBuffer data = ByteBuffer.wrap(binary);
        return switch (type) {
            case BOOL -> data.get() == 0 ? "f" : "t";
            case INT2 -> Short.toString(data.getShort());
            case INT4 -> Integer.toString(data.getInt());
            case INT8 -> Long.toString(data.getLong());
            case FLOAT4 -> Float.toString(data.getFloat());
            case FLOAT8 -> Double.toString(data.getDouble());
            case NUMERIC -> numeric(binary);
            case UUID_TYPE -> new UUID(data.getLong(), data.getLong()).toString();
            case DATE -> EPOCH.toLocalDate().plusDays(data.getInt()).toString();
            case TIMESTAMP -> EPOCH.plus(data.getLong(), ChronoUnit.MICROS).toString();
            case TIMESTAMPTZ -> EPOCH.plus(data.getLong(), ChronoUnit.MICROS) + "Z";
            case NAME, TEXT, BPCHAR, VARCHAR -> UTF_8.decode(data).toString();
            default -> hex(binary);
        };
    }

    private static String numeric(byte[] binary) {
        ByteBuffer data = ByteBuffer.wrap(binary);
        int digits = data.getShort();
        int weight = data.getShort();
        int sign = Short.toUnsignedInt(data.getShort());
        int scale = data.getShort();
        if (sign > NUMERIC_NEGATIVE) { // NaN or an infinity
            return hex(binary);
        }
        BigInteger magnitude = BigInteger.ZERO;
        for (int i = 0; i < digits; i++) {
            magnitude = magnitude.multiply(NUMERIC_BASE).add(BigInteger.valueOf(data.getShort()));
        }
        return new BigDecimal(sign == NUMERIC_NEGATIVE ? magnitude.negate() : magnitude, 4 * (digits - 1 - weight))
                .setScale(scale, RoundingMode.DOWN)
                .toPlainString();
    }

    private static String hex(byte[] bytes) {
        return "\\x" + HexFormat.of().formatHex(bytes);
    }
}
