package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.sim.machine.Machine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives the nodes and clients of a run the tokens and certificates that its settings require. */
final class Credentials {
    static final String USER_TOKEN = "simulated-user-token";
    static final String ADMIN_TOKEN = "simulated-admin-token";

    static final String USER_TOKENS = "/secrets/users";
    static final String ADMIN_TOKENS = "/secrets/admins";
    static final String AUTHORITY = "/secrets/ca.pem";
    static final String OTHER_AUTHORITY = "/secrets/other-ca.pem";
    static final String CERTIFICATE = "/secrets/own.pem";
    static final String FORGED_CERTIFICATE = "/secrets/forged.pem";
    static final String KEY = "/secrets/own.key";

    private final boolean runsStore;
    private final boolean hasTokens;
    private final @Nullable Certificates certificates;

    /** The name for which each machine has its files. */
    private final Map<Machine, String> installed = new LinkedHashMap<>();

    Credentials(ClientSettings.Protection protection, boolean runsStore) {
        this.runsStore = runsStore;
        hasTokens = runsStore && protection != ClientSettings.Protection.NONE;
        certificates = protection == ClientSettings.Protection.TLS ? new Certificates("cluster") : null;
    }

    boolean hasTokens() {
        return hasTokens;
    }

    /** Returns whether clients use TLS. The service on {@code Replica} has TLS only between its nodes. */
    boolean hasHttps() {
        return runsStore && certificates != null;
    }

    static HttpCall withToken(HttpCall call, String token) {
        return call.withHeader("Authorization", "Bearer " + token);
    }

    /** Returns the options with which the command {@code backup} reaches a node, from a machine that has its credentials. */
    List<String> backupOptions(Server node) {
        List<String> options = new ArrayList<>(List.of("--from=" + (hasHttps() ? "https://" : "http://")
                + node.machine().name() + ":" + NodeServers.CLIENT_PORT));
        if (hasTokens) {
            options.add("--token-file=" + ADMIN_TOKENS);
        }
        if (hasHttps()) {
            options.add("--ca=" + AUTHORITY);
        }
        return options;
    }

    KeepAliveClient equip(KeepAliveClient client, String token) {
        if (hasTokens) {
            client.useToken(token);
        }
        if (hasHttps()) {
            client.useTls();
        }
        return client;
    }

    /** Writes the files for a name such as {@code node-1}, and sets the variables with which a node finds them. */
    void install(Machine machine, String name) {
        if (name.equals(installed.put(machine, name))) {
            return;
        }
        if (hasTokens) {
            install(machine, USER_TOKENS, "simulated-newer-token\n" + USER_TOKEN + "\n", "TOKEN_FILE");
            install(machine, ADMIN_TOKENS, ADMIN_TOKEN, "ADMIN_TOKEN_FILE");
        }
        if (certificates != null) {
            // The JDK otherwise spends 10,000 rounds on each key in a key store, at every start of a node.
            machine.property("keystore.pkcs12.keyPbeIterationCount", "1");
            install(machine, AUTHORITY, certificates.authority(), "PEER_CA", "TLS_CA", "CLIENT_CA");
            install(machine, CERTIFICATE, certificates.issue(name, machine.name()), "PEER_CERT", "TLS_CERT");
            install(machine, KEY, certificates.key(), "PEER_KEY", "TLS_KEY");
        }
    }

    private static void install(Machine machine, String file, String text, String... settings) {
        machine.write(file, text);
        for (String setting : settings) {
            machine.environment("ARIADNE_" + setting, file);
        }
    }
}
