package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.internal.http.Tokens;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Pem;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The credentials and TLS trust settings of a client of the store.
 *
 * @param tls the context for HTTPS, or null for plain HTTP
 * @param token the bearer token to send with each request, or null for none
 */
public record Access(@Nullable SSLContext tls, @Nullable String token) {
    /** Plain HTTP without credentials. */
    public static final Access OPEN = new Access(null, null);

    /**
     * Reads the settings from files.
     *
     * @param authority a PEM file with the CA certificates to trust, which enables HTTPS; null for plain HTTP
     * @param tokenFile a file whose first line is the bearer token, or null for no token
     * @throws IOException with a one-line message if a file is unreadable or invalid
     */
    public static Access of(@Nullable Path authority, @Nullable Path tokenFile) throws IOException {
        return new Access(
                authority == null ? null : Pem.context(null, null, authority),
                tokenFile == null ? null : Tokens.read(tokenFile).first());
    }

    /** Returns {@code http} or {@code https}. */
    public String scheme() {
        return tls == null ? "http" : "https";
    }

    /** Returns a builder for an HTTP client with these TLS settings. No timeout is set. */
    public HttpClient.Builder client() {
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        return tls == null ? client : client.sslContext(tls);
    }

    /** Returns a builder for a request that carries the token, if there is one. */
    public HttpRequest.Builder request(Address server, String target) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(scheme() + "://" + server + target));
        return token == null ? request : request.header("Authorization", "Bearer " + token);
    }

    /** Returns a description that does not reveal the token. */
    @Override
    public String toString() {
        return scheme() + (token == null ? "" : " with a token");
    }
}
