package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.internal.http.V1Api;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.wiring.BackupFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Downloads a backup from a node. */
public final class BackupCall {
    private static final Duration CONNECTING_MAX = Duration.ofSeconds(5);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    private final Address node;
    private final Access access;

    private BackupCall(Address node, Access access) {
        this.node = node;
        this.access = access;
    }

    /**
     * Prepares a download over plain HTTP without credentials.
     *
     * @param node the node's client address
     */
    public static BackupCall to(Address node) {
        return to(node, Access.OPEN);
    }

    /**
     * Prepares a download with credentials.
     *
     * @param node the node's client address
     * @param access an administrator's credentials
     */
    public static BackupCall to(Address node, Access access) {
        return new BackupCall(node, access);
    }

    /**
     * Downloads the backup to a file. The file appears under its final name only when it is complete, verified and
     * synced. The data never has to fit into the heap.
     *
     * @throws IOException with a one-line message if the file already exists or the download fails
     */
    public BackupFile into(Path file) throws IOException {
        AtomicReference<@Nullable BackupFile> verified = new AtomicReference<>();
        BackupFiles.create(file, temporary -> {
            fetch(temporary);
            verified.set(BackupFile.verify(temporary));
        });
        return Objects.requireNonNull(verified.get()).renamedTo(file);
    }

    private void fetch(Path to) throws IOException {
        HttpClient http = access.client().connectTimeout(CONNECTING_MAX).build();
        HttpResponse<InputStream> response;
        try {
            HttpRequest request = access.request(HostNames.forUri(node, access), V1Api.SNAPSHOT)
                    .timeout(SILENCE_MAX)
                    .build();
            response = http.send(request, TimedBody.unlessSilentFor(SILENCE_MAX, BodyHandlers.ofInputStream()));
        } catch (IOException e) {
            throw new IOException("cannot reach a node at " + node + ": " + HttpCalls.describe(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the backup download was interrupted", e);
        }
        try (InputStream body = response.body()) {
            if (response.statusCode() != 200) {
                throw new IOException("node at " + node + " returned " + response.statusCode() + ": "
                        + new String(body.readNBytes(1000), StandardCharsets.UTF_8).strip());
            }
            try (OutputStream out = Files.newOutputStream(to)) {
                body.transferTo(out);
            }
        } catch (IOException e) {
            // The JDK's stream reports every network error as "closed", with the error as its cause.
            throw e.getCause() == null
                    ? e
                    : new IOException(
                            "the download from " + node + " failed: "
                                    + e.getCause().getMessage() + "; retry, or use another node",
                            e);
        }
    }
}
