package dev.ariadne.sim.junit;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Sim;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the generated arguments of a property to one line of JSON, and back. A plan stores that line, and each run reads it with its own classes. */
final class PropertyInput {
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private final Method method;
    private final Gson gson = new GsonBuilder()
            .registerTypeAdapterFactory(new SealedTypes())
            .registerTypeAdapterFactory(new JdkValues())
            .enableComplexMapKeySerialization()
            .serializeSpecialFloatingPointValues()
            .serializeNulls()
            .disableHtmlEscaping()
            .create();

    /** Also writes the class of each object, because a copy has the declared class instead of a subclass. */
    private final Gson withClasses =
            gson.newBuilder().registerTypeAdapterFactory(new ClassNames()).create();

    PropertyInput(Method method) {
        this.method = method;
    }

    /** @param parameters has an element for each parameter of the method */
    String write(List<Object> parameters) {
        JsonArray all = new JsonArray();
        Type[] types = method.getGenericParameterTypes();
        for (int i = 0; i < types.length; i++) {
            if (!types[i].equals(Sim.class)) {
                all.add(write(parameters.get(i), types[i]));
            }
        }
        return UNPRINTABLE
                .matcher(all.toString())
                .replaceAll(found ->
                        found.group().chars().mapToObj("\\\\u%04x"::formatted).reduce("", String::concat));
    }

    private JsonElement write(@Nullable Object value, Type type) {
        String problem = "its copy differs";
        try {
            JsonElement json = gson.toJsonTree(value, type);
            Object copy = gson.fromJson(json.toString(), type);
            // A class need not implement equals.
            if (Objects.deepEquals(value, copy)
                    || (copy != null && withClasses.toJson(copy, type).equals(withClasses.toJson(value, type)))) {
                return json;
            }
        } catch (JsonParseException | DateTimeException | IllegalArgumentException | UnsupportedOperationException e) {
            problem = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
        throw new BadSettingException(method.getName() + ": a plan cannot store the " + type.getTypeName() + " " + value
                + ": " + problem + ". Generate values, records, enums, sealed interfaces or collections of them.");
    }

    Object[] read(String json, Sim sim) {
        Iterator<JsonElement> values =
                JsonParser.parseString(json).getAsJsonArray().iterator();
        return Arrays.stream(method.getGenericParameterTypes())
                .map(type -> type.equals(Sim.class) ? sim : gson.<Object>fromJson(values.next(), type))
                .toArray();
    }

    /** Writes an object of one of the test's classes together with the name of that class. */
    private static final class ClassNames implements TypeAdapterFactory {
        @Override
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
            if (token.getRawType().getClassLoader() == null
                    || Collection.class.isAssignableFrom(token.getRawType())
                    || Map.class.isAssignableFrom(token.getRawType())) {
                return null;
            }
            TypeAdapter<T> fields = gson.getDelegateAdapter(this, token);
            return new TypeAdapter<T>() {
                @Override
                public void write(JsonWriter out, T value) throws IOException {
                    out.beginArray().value(value.getClass().getName());
                    fields.write(out, value);
                    out.endArray();
                }

                @Override
                public T read(JsonReader in) {
                    throw new UnsupportedOperationException();
                }
            }.nullSafe();
        }
    }

    /** Writes a value of a sealed type as an object whose only member is named after the value's class. */
    private static final class SealedTypes implements TypeAdapterFactory {
        @Override
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
            Class<? super T> parent = token.getRawType();
            if (!parent.isSealed() || !parent.isInterface()) {
                return null;
            }
            List<Class<?>> cases = List.of(parent.getPermittedSubclasses());
            return new TypeAdapter<T>() {
                @Override
                public void write(JsonWriter out, T value) throws IOException {
                    Class<?> own = cases.stream()
                            .filter(each -> each.isInstance(value))
                            .findFirst()
                            .orElseThrow();
                    out.beginObject().name(own.getSimpleName());
                    gson.toJson(value, own, out);
                    out.endObject();
                }

                @Override
                public T read(JsonReader in) throws IOException {
                    in.beginObject();
                    String name = in.nextName();
                    Class<?> own = cases.stream()
                            .filter(each -> each.getSimpleName().equals(name))
                            .findFirst()
                            .orElseThrow(() -> new JsonParseException(parent.getName() + " has no case " + name));
                    @SuppressWarnings("unchecked") // each case implements the parent
                    T value = (T) gson.fromJson(in, TypeToken.get(own));
                    in.endObject();
                    return value;
                }
            }.nullSafe();
        }
    }
}
