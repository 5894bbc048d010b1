package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.mongodb.MongoDb;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Imitates the official image of MongoDB. */
final class MongoImage {
    private MongoImage() {}

    static ContainerServer start(Configuration configuration, Sim sim, String host) {
        Map<String, String> options = options(configuration);
        Configuration.require(
                configuration
                        .files(Pattern.quote(Configuration.INIT_SCRIPTS) + "[^/]*\\.(js|sh)")
                        .isEmpty(),
                "Scripts for the MongoDB shell are not supported.");
        configuration.variable("MONGO_INITDB_DATABASE"); // only scripts use it
        Optional<String> user =
                configuration.variableOrFile("MONGO_INITDB_ROOT_USERNAME", "MONGODB_INITDB_ROOT_USERNAME");
        Optional<String> password =
                configuration.variableOrFile("MONGO_INITDB_ROOT_PASSWORD", "MONGODB_INITDB_ROOT_PASSWORD");
        Configuration.require(
                user.isPresent() == password.isPresent(),
                "The image does not start with only one of MONGO_INITDB_ROOT_USERNAME and MONGO_INITDB_ROOT_PASSWORD.");
        Configuration.requireAvailable(MongoDb.whyUnavailable());
        configuration.compareVersions("MongoDB", Host.version(MongoDb.MONGOD.path()), configuration.image.version(), 1);

        String[] commands = user.stream()
                .map(name -> "{createUser: " + literal(name) + ", pwd: " + literal(password.orElse(""))
                        + ", roles: ['root'], $db: 'admin'}")
                .toArray(String[]::new);
        boolean isReplicaSet = options.remove("replSet") != null;
        MongoDb mongo = isReplicaSet ? MongoDb.replicaSet(sim, host, 1, commands) : MongoDb.on(sim, host, commands);
        boolean needsLogin = options.remove("auth") != null || user.isPresent();
        if (isReplicaSet) {
            configuration.note("is a replica set with the name rs0, which is already initiated"
                    + (needsLogin ? " and checks no privileges." : "."));
            options.remove("keyFile");
        } else if (needsLogin) {
            mongo.setting("auth", true);
        }
        int port = Integer.parseInt(Objects.requireNonNullElse(options.remove("port"), "27017"));
        options.keySet().removeIf(name -> name.matches("bind_ip_all|quiet|dbpath"));
        options.remove("bind_ip", "0.0.0.0");
        List<String> ignored = new ArrayList<>();
        options.forEach((name, value) -> {
            try {
                mongo.setting(name, value);
            } catch (IllegalArgumentException e) {
                ignored.add(name);
            }
        });
        configuration.noteIgnored("option", ignored);
        configuration.applyTo(mongo.machines().get(0));
        return new ContainerServer(configuration, sim, mongo.primary(), Map.of(port, MongoDb.PORT));
    }

    static Map<String, String> options(Configuration configuration) {
        Map<String, String> options = new LinkedHashMap<>();
        Deque<String> rest = new ArrayDeque<>(configuration.arguments("mongod"));
        while (!rest.isEmpty()) {
            String argument = rest.remove();
            Configuration.require(
                    argument.matches("--(?!config\\b|tls|ssl)\\w.*"),
                    "The argument '" + argument
                            + "' is not supported. Write options as --name=value, without TLS or a configuration file.");
            String[] parts = argument.substring(2).split("=", 2);
            boolean valueFollows = !rest.isEmpty() && !rest.element().startsWith("-");
            options.put(parts[0], parts.length == 2 ? parts[1] : valueFollows ? rest.remove() : "true");
        }
        return options;
    }

    private static String literal(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
