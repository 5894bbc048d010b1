package dev.ariadne.sim.junit;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/** Stores the value types of the JDK that jqwik generates, and that Gson rejects or rounds. */
final class JdkValues implements TypeAdapterFactory {
    private static final TypeAdapter<JsonElement> TREES = new Gson().getAdapter(JsonElement.class);

    @Override
    @SuppressWarnings({"unchecked", "JavaUtilDate"}) // each adapter is for the type of its branch
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
        Class<?> type = token.getRawType();
        TypeAdapter<?> adapter = null;
        if (ZoneId.class.isAssignableFrom(type)) {
            adapter = asText(ZoneId::getId, ZoneId::of);
        } else if (type.getPackageName().equals("java.time")) {
            adapter = ReflectionSupport.findMethod(type, "parse", CharSequence.class)
                    .map(parse -> asText(Object::toString, text -> ReflectionSupport.invokeMethod(parse, null, text)))
                    .orElse(null);
        } else if (TimeZone.class.isAssignableFrom(type)) {
            adapter = asText(TimeZone::getID, TimeZone::getTimeZone);
        } else if (type == Date.class) { // Gson reads this format too
            TypeAdapter<Date> usual = gson.getDelegateAdapter(this, TypeToken.get(Date.class));
            adapter = adapter(date -> new JsonPrimitive(date.toInstant().toString()), usual::fromJsonTree);
        } else if (type == Calendar.class || type == GregorianCalendar.class) {
            adapter = calendars(gson.getDelegateAdapter(this, TypeToken.get(GregorianCalendar.class)));
        } else if (type == Optional.class && token.getType() instanceof ParameterizedType generic) {
            Type element = generic.getActualTypeArguments()[0];
            adapter = adapter(
                    (Optional<?> value) -> toArray(gson, value.stream().toArray(), element),
                    json -> json.getAsJsonArray().asList().stream()
                            .findFirst()
                            .map(only -> gson.fromJson(only, element)));
        } else if (type == Map.Entry.class && token.getType() instanceof ParameterizedType generic) {
            Type[] types = generic.getActualTypeArguments();
            adapter = adapter(
                    (Map.Entry<?, ?> entry) -> toArray(gson, new Object[] {entry.getKey(), entry.getValue()}, types),
                    json -> new AbstractMap.SimpleEntry<>(
                            gson.fromJson(json.getAsJsonArray().get(0), types[0]),
                            gson.fromJson(json.getAsJsonArray().get(1), types[1])));
        }
        return (TypeAdapter<T>) adapter;
    }

    /** @param fields reads a calendar that a plan has stored as an object with its fields */
    private static TypeAdapter<GregorianCalendar> calendars(TypeAdapter<GregorianCalendar> fields) {
        return adapter(calendar -> new JsonPrimitive(calendar.toZonedDateTime().toString()), json -> {
            if (json.isJsonObject()) {
                return fields.fromJsonTree(json);
            }
            ZonedDateTime time = ZonedDateTime.parse(json.getAsString());
            GregorianCalendar calendar = new GregorianCalendar(TimeZone.getTimeZone(time.getZone()));
            calendar.setTimeInMillis(time.toInstant().toEpochMilli());
            return calendar;
        });
    }

    private static JsonArray toArray(Gson gson, Object[] values, Type... types) {
        JsonArray all = new JsonArray();
        for (int i = 0; i < values.length; i++) {
            all.add(gson.toJsonTree(values[i], types[i]));
        }
        return all;
    }

    private static <T> TypeAdapter<T> asText(Function<T, String> write, Function<String, T> read) {
        return adapter(value -> new JsonPrimitive(write.apply(value)), json -> read.apply(json.getAsString()));
    }

    private static <T> TypeAdapter<T> adapter(Function<T, JsonElement> write, Function<JsonElement, T> read) {
        return new TypeAdapter<T>() {
            @Override
            public void write(JsonWriter out, T value) throws IOException {
                TREES.write(out, write.apply(value));
            }

            @Override
            public T read(JsonReader in) {
                return read.apply(JsonParser.parseReader(in));
            }
        }.nullSafe();
    }
}
