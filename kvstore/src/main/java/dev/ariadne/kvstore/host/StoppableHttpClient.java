package dev.ariadne.kvstore.host;

import java.net.http.HttpClient;

/** An HTTP client of the JDK whose thread and idle connections can be released without a garbage collection. */
final class StoppableHttpClient {
    private static final int FIRST_JDK_WITH_SHUTDOWN = 21;

    final HttpClient http;

    /** The JDK starts the client's selector thread in the group of the thread that builds the client. */
    private final ThreadGroup group = Thread.currentThread().getThreadGroup();

    StoppableHttpClient(HttpClient.Builder builder) {
        http = builder.build();
    }

    /** Stops the client without waiting. The caller must have ended or cancelled all requests. */
    void stop() {
        if (Runtime.version().feature() < FIRST_JDK_WITH_SHUTDOWN) {
            interruptSelector();
            return;
        }
        try {
            HttpClient.class.getMethod("shutdownNow").invoke(http);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot stop the HTTP client", e);
        }
    }

    /**
     * Earlier JDKs have no method that stops a client, but an interrupted selector thread closes the idle connections and
     * exits. The thread's name contains the client's number, which also ends the client's description, as in "(7)".
     */
    private void interruptSelector() {
        String description = http.toString();
        String number = description.substring(description.lastIndexOf('(') + 1, description.length() - 1);
        String name = "HttpClient-" + number + "-SelectorManager";
        Thread[] threads = new Thread[2 * group.activeCount()];
        int count = group.enumerate(threads);
        for (int i = 0; i < count; i++) {
            if (threads[i].getName().equals(name)) {
                threads[i].interrupt();
            }
        }
    }
}
