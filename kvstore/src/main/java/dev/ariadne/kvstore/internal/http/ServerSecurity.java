package dev.ariadne.kvstore.internal.http;

import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The TLS and authentication settings of the HTTP server.
 *
 * @param tls null for plain HTTP
 * @param requestsCertificates whether the server requests client certificates. They are optional, because a token is
 *     also accepted.
 */
public record ServerSecurity(
        @Nullable SSLContext tls, boolean requestsCertificates, AccessControl access, BrowserGuard browsers) {}
