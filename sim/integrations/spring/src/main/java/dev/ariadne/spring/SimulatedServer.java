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
 *
 * <ul>
 *   <li>{@code Postgres} and {@code MySql} set the connection in {@code spring.datasource} and {@code spring.r2dbc}. They also replace the URLs of Flyway
 *       and Liquibase if you have set them.
 *   <li>{@code MongoDb} sets the URI in {@code spring.mongodb} and {@code spring.data.mongodb}. The server is a replica set with one member.
 *   <li>{@code Redis} sets the host and the port in {@code spring.data.redis}, and its URL if you have set one.
 *   <li>{@code Kafka} sets {@code spring.kafka.bootstrap-servers}, and the overrides for producers, consumers and streams if you have set them.
 * </ul>
 */
@Documented
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface SimulatedServer {}
