package dev.ariadne.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Connects the Spring context of a {@code @SimTest} or {@code @OnMachine} test to the server in a static field. The field's type must be
 * {@code Postgres}, {@code MySql}, {@code MongoDb}, {@code Redis} or {@code Kafka}.
 *
 * <p>If the field is null when the context starts, it receives a new server whose host name is the field's name. To configure the server, assign the
 * field in a {@code @BeforeAll} method instead. The server's address overrides the connection properties from all other sources.
 */
@Documented
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface SimulatedServer {}
