package org.jdbi.v3.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.workload.Concurrently;
import java.beans.ConstructorProperties;
import java.beans.Introspector;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.jdbi.v3.core.enums.EnumByOrdinal;
import org.jdbi.v3.core.generic.GenericType;
import org.jdbi.v3.core.mapper.Mappers;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.mapper.reflect.BeanMapper;
import org.jdbi.v3.core.mapper.reflect.ColumnName;
import org.jdbi.v3.core.mapper.reflect.ConstructorMapper;
import org.jdbi.v3.core.mapper.reflect.FieldMapper;
import org.jdbi.v3.core.qualifier.QualifiedType;
import org.jdbi.v3.core.qualifier.Qualifier;
import org.jdbi.v3.core.qualifier.Qualifiers;
import org.jdbi.v3.sqlobject.SqlObject;
import org.jdbi.v3.sqlobject.SqlObjectPlugin;
import org.jdbi.v3.sqlobject.config.RegisterBeanMapper;
import org.jdbi.v3.sqlobject.config.RegisterConstructorMapper;
import org.jdbi.v3.sqlobject.config.RegisterFieldMapper;
import org.jdbi.v3.sqlobject.statement.SqlQuery;

/** Checks that threads which share a new Jdbi instance map results correctly. */
public class ConcurrentMappingTest {
    private static final String SQL = "select 7 as id, 'ann' as name, 1 as color, 'x' as note";

    @SimTest(strict = true, interleaveFields = true)
    void first_queries_map_rows(Sim sim) {
        String url = Postgres.on(sim, "db").url();
        long seed = sim.seed();
        sim.client("app", () -> {
            loadAnnotations();
            Random random = new Random(seed);
            try (Connection first = DriverManager.getConnection(url, "app", "");
                    Connection second = DriverManager.getConnection(url, "app", "");
                    Connection third = DriverManager.getConnection(url, "app", "")) {
                ThreadLocal<Connection> current = new ThreadLocal<>();
                // Sequential queries provide the expected results and fill the JDK's reflection caches.
                current.set(first);
                Jdbi reference = create(current).installPlugin(new SqlObjectPlugin());
                String[] expected = new String[9];
                for (int kind = 0; kind < expected.length; kind++) {
                    expected[kind] = query(reference, reference.onDemand(Dao.class), kind);
                }
                for (int round = 0; round < 12; round++) {
                    Jdbi jdbi = create(current).installPlugin(new SqlObjectPlugin());
                    Dao dao = jdbi.onDemand(Dao.class);
                    int kind = random.nextInt(9);
                    int other = random.nextBoolean() ? kind : random.nextInt(9);
                    Concurrently.run(
                            () -> {
                                current.set(first);
                                assertEquals(expected[kind], query(jdbi, dao, kind));
                            },
                            () -> {
                                current.set(second);
                                assertEquals(expected[kind], query(jdbi, dao, kind));
                            },
                            () -> {
                                current.set(third);
                                assertEquals(expected[other], query(jdbi, dao, other));
                            });
                }
            }
        });
        sim.run();
    }

    @SimTest(strict = true, interleaveFields = true)
    void first_lookups_find_mappers(Sim sim) {
        long seed = sim.seed();
        sim.workload("app", () -> {
                    loadAnnotations();
                    Random random = new Random(seed);
                    return id -> {
                        ConfigRegistry config = create(new ThreadLocal<>()).getConfig();
                        List<QualifiedType<?>> types = List.of(
                                QualifiedType.of(String.class).with(Loud.class),
                                QualifiedType.of(Color.class).with(EnumByOrdinal.class),
                                QualifiedType.of(new GenericType<Optional<String>>() {}),
                                QualifiedType.of(Bean.class),
                                QualifiedType.of(Fields.class),
                                QualifiedType.of(Value.class),
                                QualifiedType.of(int.class));
                        int first = random.nextInt(types.size());
                        ConfigRegistry left = config.createCopy();
                        ConfigRegistry right = config.createCopy();
                        Concurrently.run(() -> lookUp(left, types, first), () -> lookUp(right, types, first));
                    };
                })
                .threads(1);
        sim.run();
    }

    // The JDK parses annotations under a real monitor, so a thread switch there would block the simulation.
    private static void loadAnnotations() throws Exception {
        Set<AnnotatedElement> seen = new HashSet<>();
        for (Class<?> type : ConcurrentMappingTest.class.getDeclaredClasses()) {
            loadAnnotations(type, seen);
        }
        loadAnnotations(Object.class, seen);
        loadAnnotations(SqlObject.class, seen);
        Introspector.getBeanInfo(Bean.class);
        Introspector.getBeanInfo(Details.class);
    }

    private static void loadAnnotations(AnnotatedElement element, Set<AnnotatedElement> seen) {
        if (!seen.add(element)) {
            return;
        }
        for (Annotation annotation : element.getAnnotations()) {
            loadAnnotations(annotation.annotationType(), seen);
        }
        AnnotatedElement[][] members = {};
        if (element instanceof Class<?> type && !type.isAnnotation()) {
            members = new AnnotatedElement[][] {
                type.getMethods(),
                type.getDeclaredMethods(),
                type.getFields(),
                type.getDeclaredFields(),
                type.getDeclaredConstructors()
            };
        } else if (element instanceof Executable executable) {
            members = new AnnotatedElement[][] {executable.getParameters()};
        }
        for (AnnotatedElement[] group : members) {
            for (AnnotatedElement member : group) {
                loadAnnotations(member, seen);
            }
        }
    }

    private static void lookUp(ConfigRegistry config, List<QualifiedType<?>> types, int first) throws Exception {
        for (int i = 0; i < 2; i++) {
            QualifiedType<?> type = types.get((first + i) % types.size());
            int hash = type.hashCode();
            assertTrue(config.get(Mappers.class).findFor(type).isPresent());
            assertEquals(hash, type.hashCode());
        }
        assertEquals(
                1,
                config.get(Qualifiers.class)
                        .findFor(Fields.class.getField("name"))
                        .size());
        assertEquals(
                0,
                config.get(Qualifiers.class)
                        .findFor(Fields.class.getField("id"))
                        .size());
    }

    private static Jdbi create(ThreadLocal<Connection> current) {
        return Jdbi.create(new ConnectionFactory() {
                    public Connection openConnection() {
                        return current.get();
                    }

                    public void closeConnection(Connection connection) {}
                })
                .registerColumnMapper(
                        QualifiedType.of(String.class).with(Loud.class),
                        (row, column, context) -> row.getString(column) + "!")
                .registerRowMapper(BeanMapper.factory(Bean.class))
                .registerRowMapper(FieldMapper.factory(Fields.class))
                .registerRowMapper(ConstructorMapper.factory(Value.class));
    }

    private static String query(Jdbi jdbi, Dao dao, int kind) {
        Object result = switch (kind) {
            case 0 ->
                jdbi.withHandle(
                        handle -> handle.createQuery(SQL).mapTo(Bean.class).one());
            case 1 ->
                jdbi.withHandle(
                        handle -> handle.createQuery(SQL).mapTo(Fields.class).one());
            case 2 ->
                jdbi.withHandle(
                        handle -> handle.createQuery(SQL).mapTo(Value.class).one());
            case 3 -> dao.bean();
            case 4 -> dao.fields().get(0);
            case 5 -> dao.value().orElseThrow();
            case 6 -> jdbi.withHandle(handle -> handle.attach(Dao.class).value().orElseThrow());
            case 7 -> jdbi.withExtension(Dao.class, Dao::bean);
            default -> dao.name();
        };
        return result.toString();
    }

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Loud {}

    public enum Color {
        RED,
        GREEN
    }

    public interface Dao {
        @SqlQuery(SQL)
        @RegisterBeanMapper(Bean.class)
        Bean bean();

        @SqlQuery(SQL)
        @RegisterFieldMapper(Fields.class)
        List<Fields> fields();

        @SqlQuery(SQL)
        @RegisterConstructorMapper(Value.class)
        Optional<Value> value();

        @SqlQuery("select 'ann'")
        @Loud
        String name();
    }

    public static class Details {
        @EnumByOrdinal
        public Color color;

        public Optional<String> note;

        @EnumByOrdinal
        public Color getColor() {
            return color;
        }

        public void setColor(Color color) {
            this.color = color;
        }

        public Optional<String> getNote() {
            return note;
        }

        public void setNote(Optional<String> note) {
            this.note = note;
        }

        public String toString() {
            return color + " " + note;
        }
    }

    public static class Fields {
        public int id;

        @Loud
        public String name;

        @Nested
        public Details details;

        public String toString() {
            return id + " " + name + " " + details;
        }
    }

    public static class Bean extends Fields {
        public int getId() {
            return id;
        }

        public void setId(int id) {
            this.id = id;
        }

        @Loud
        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name;
        }

        @Nested
        public Details getDetails() {
            return details;
        }

        public void setDetails(Details details) {
            this.details = details;
        }
    }

    public static class ValueDetails extends Details {
        @ConstructorProperties({"color", "note"})
        public ValueDetails(@EnumByOrdinal Color color, Optional<String> note) {
            this.color = color;
            this.note = note;
        }
    }

    public static class Value extends Fields {
        public Value(@ColumnName("id") int id, @ColumnName("name") @Loud String name, @Nested ValueDetails details) {
            this.id = id;
            this.name = name;
            this.details = details;
        }
    }
}
