package dev.ariadne.requests.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads from Hibernate's mappings how it generates keys. */
final class HibernateGenerators {
    private static final OptionalClass JPA_FACTORY = new OptionalClass("jakarta.persistence.EntityManagerFactory");
    private static final OptionalClass FACTORY =
            new OptionalClass("org.hibernate.engine.spi.SessionFactoryImplementor");
    private static final OptionalClass METAMODEL = new OptionalClass("org.hibernate.metamodel.MappingMetamodel");
    private static final OptionalClass ENTITY = new OptionalClass("org.hibernate.persister.entity.EntityPersister");
    private static final OptionalClass OPTIMIZABLE = new OptionalClass("org.hibernate.id.OptimizableGenerator");
    private static final OptionalClass OPTIMIZER = new OptionalClass("org.hibernate.id.enhanced.Optimizer");
    private static final OptionalClass TABLE = new OptionalClass("org.hibernate.id.enhanced.TableGenerator");
    private static final OptionalClass SEQUENCE = new OptionalClass("org.hibernate.id.enhanced.SequenceStyleGenerator");
    private static final OptionalClass STRUCTURE = new OptionalClass("org.hibernate.id.enhanced.DatabaseStructure");

    /** Hibernate 6.2 has added this type together with the new getter. */
    private static final String GETTER =
            new OptionalClass("org.hibernate.generator.Generator").type().isPresent()
                    ? "getGenerator"
                    : "getIdentifierGenerator";

    private HibernateGenerators() {}

    /** Returns the names of the tables and sequences from which a factory reserves several keys at once. A name may be qualified and quoted. */
    static Stream<String> pooledSourcesOf(Object entityManagerFactory) {
        List<Object> entities = new ArrayList<>();
        Consumer<Object> collector = entities::add;
        unwrap(entityManagerFactory)
                .flatMap(factory -> FACTORY.call(factory, "getMappingMetamodel"))
                .ifPresent(metamodel -> METAMODEL.call(metamodel, "forEachEntityDescriptor", collector));
        return entities.stream()
                .flatMap(entity -> ENTITY.call(entity, GETTER).stream())
                .filter(generator -> OPTIMIZABLE
                        .call(generator, "getOptimizer")
                        .flatMap(optimizer -> OPTIMIZER.call(optimizer, "getIncrementSize"))
                        .filter(size -> (Integer) size > 1)
                        .isPresent())
                .flatMap(generator -> TABLE
                        .call(generator, "getTableName")
                        .or(() -> SEQUENCE.call(generator, "getDatabaseStructure")
                                .flatMap(structure -> STRUCTURE.call(structure, "getPhysicalName")))
                        .stream())
                .map(String::valueOf);
    }

    private static Optional<Object> unwrap(Object factory) {
        try {
            return FACTORY.type().flatMap(type -> JPA_FACTORY.call(factory, "unwrap", type));
        } catch (RuntimeException ofAnotherProvider) {
            return Optional.empty();
        }
    }
}
