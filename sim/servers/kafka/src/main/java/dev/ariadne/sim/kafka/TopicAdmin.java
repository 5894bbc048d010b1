package dev.ariadne.sim.kafka;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Creates topics with Kafka's admin client. It uses reflection, because each machine has its own copy of Kafka's classes. */
final class TopicAdmin {
    private final ClassLoader classes;
    private final Class<?> adminType;
    private final Object admin;

    TopicAdmin(String bootstrapServers, ClassLoader classes) throws ReflectiveOperationException {
        this.classes = classes;
        adminType = type("clients.admin.Admin");
        admin = adminType.getMethod("create", Map.class).invoke(null, Map.of("bootstrap.servers", bootstrapServers));
    }

    /**
     * Returns true if the topic now exists, or false if the caller should retry.
     *
     * @throws AssertionError if Kafka rejects the topic, which fails the run
     */
    boolean create(Topic topic) throws ReflectiveOperationException, InterruptedException {
        Class<?> newTopic = type("clients.admin.NewTopic");
        Object request = newTopic.getConstructor(String.class, Optional.class, Optional.class)
                .newInstance(topic.name(), Optional.of(topic.partitions()), Optional.empty());
        newTopic.getMethod("configs", Map.class).invoke(request, topic.settings());
        Object result = adminType.getMethod("createTopics", Collection.class).invoke(admin, List.of(request));
        try {
            ((Future<?>) result.getClass().getMethod("all").invoke(result)).get();
            return true;
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (type("common.errors.TopicExistsException").isInstance(cause)) {
                return true;
            } else if (type("common.errors.RetriableException").isInstance(cause)) {
                return false;
            }
            throw new AssertionError("Kafka rejected the topic " + topic.name() + ": " + cause.getMessage(), e);
        }
    }

    void close() throws ReflectiveOperationException {
        adminType.getMethod("close").invoke(admin);
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return classes.loadClass("org.apache.kafka." + name);
    }
}
