package dev.ariadne.kvstore.host;

import org.jspecify.annotations.Nullable;

/** One client's use of a transport, which ends when the client is closed. */
final class TransportLease {
    final Cancellation requests = new Cancellation();

    /** Null if the application has implemented the transport itself. */
    private final @Nullable HttpCalls http;

    private final boolean isShared;

    private TransportLease(Object calls, boolean isShared) {
        this.isShared = isShared;
        if (calls instanceof BatchingCalls batching) {
            http = batching.http;
        } else {
            http = calls instanceof HttpCalls plain ? plain : null;
        }
    }

    /** Leases a transport that only this client can use. */
    static TransportLease exclusive(Object calls) {
        return new TransportLease(calls, false);
    }

    /** Leases a transport that the application has passed in, and may use for other clients. */
    static TransportLease shared(Object calls) {
        return new TransportLease(calls, true);
    }

    /** Aborts the client's requests, and releases the connections and threads that no other client uses. */
    void end() {
        requests.cancel();
        if (http != null) {
            http.release(isShared ? ConnectionPool::retireIfUnused : ConnectionPool::retire);
        }
    }
}
