package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Lists;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A request, together with its delivery and its response if those happened. On a TCP connection, a request is the data that the client sends before
 * it next receives data. A datagram is a request unless it is the response to an earlier datagram. A connection attempt counts as a request until the
 * client sends data.
 */
final class Exchange {
    private static final int TEXT_MAX = 1_000;

    /** The client's first write, or its attempt to connect. */
    Activity request;

    String requestText = "";
    long requestBytes;

    /** The server's last read of the request. */
    @Nullable
    Activity delivery;

    /** The server's first write of the response. */
    @Nullable
    Activity response;

    String responseText = "";

    /** Whether the client has read any of the response. */
    boolean isAnswered;

    /** The timeout, error or close with which the client stopped waiting. */
    @Nullable
    Activity end;

    private Exchange(Activity request) {
        this.request = request;
    }

    int client() {
        return request.machine();
    }

    int server() {
        return request.peer();
    }

    private void addToRequest(Activity write, String separator) {
        request = requestBytes == 0 ? write : request;
        requestText = append(requestText, separator, write);
        requestBytes += write.bytes();
    }

    private void addToResponse(Activity write, String separator) {
        response = response == null ? write : response;
        responseText = append(responseText, separator, write);
    }

    private static String append(String text, String separator, Activity write) {
        return text.length() >= TEXT_MAX ? text : text + (text.isEmpty() ? "" : separator) + write.text();
    }

    /** Returns the exchanges between different machines, in the order in which they began. */
    static List<Exchange> allOf(Chronicle run) {
        Matcher matcher = new Matcher(run);
        for (Activity activity : run.activities()) {
            if (activity.kind() == Kind.TIMEOUT && activity.peer() == 0) {
                matcher.futureTimedOut(activity);
            } else if (activity.peer() != 0 && activity.peer() != activity.machine()) {
                if (activity.id() == 0) {
                    matcher.datagram(activity);
                } else {
                    matcher.stream(activity);
                }
            }
        }
        return matcher.all;
    }

    /** Matches the activities of clients with those of servers. */
    private static final class Matcher {
        /** The number of recent exchanges that are searched when a datagram or a future is matched to its exchange. */
        private static final int RECENT = 200;

        final List<Exchange> all = new ArrayList<>();

        /** The exchanges of each connection by their offset in the client's stream. */
        private final Map<Long, TreeMap<Long, Exchange>> connections = new TreeMap<>();

        private final Map<Long, Exchange> lastDelivered = new TreeMap<>();

        private final Chronicle run;

        Matcher(Chronicle run) {
            this.run = run;
        }

        /** A decoded text consists of whole messages, whereas raw data can end anywhere. */
        private String separator(Activity write) {
            return run.isDecoded(write) ? "; " : "";
        }

        private Exchange begin(Activity request) {
            Exchange exchange = new Exchange(request);
            all.add(exchange);
            return exchange;
        }

        void stream(Activity activity) {
            if (activity.kind() == Kind.CONNECT) {
                TreeMap<Long, Exchange> opened = new TreeMap<>();
                opened.put(0L, begin(activity));
                connections.put(activity.id(), opened);
                lastDelivered.remove(activity.id());
                return;
            }
            TreeMap<Long, Exchange> connection = connections.get(activity.id());
            if (connection == null) {
                return;
            }
            if (activity.machine() == connection.firstEntry().getValue().client()) {
                atClient(activity, connection);
            } else if (activity.kind() == Kind.RECEIVE) {
                Exchange read = connection
                        .lowerEntry(activity.position() + activity.bytes())
                        .getValue();
                read.delivery = activity;
                lastDelivered.put(activity.id(), read);
            } else if (activity.kind() == Kind.RESPONSE) {
                Exchange read = lastDelivered.get(activity.id());
                if (read != null) {
                    read.addToResponse(activity, separator(activity));
                }
            }
        }

        private void atClient(Activity activity, NavigableMap<Long, Exchange> connection) {
            Exchange current = connection.lastEntry().getValue();
            if (activity.kind() == Kind.REQUEST) {
                if (current.isAnswered || current.end != null) {
                    current = begin(activity);
                    connection.put(activity.position(), current);
                }
                current.addToRequest(activity, separator(activity));
            } else if (activity.kind() == Kind.RECEIVE) {
                current.isAnswered = true;
            } else if (!current.isAnswered && current.end == null) {
                current.end = activity;
            }
        }

        private List<Exchange> recent() {
            return Lists.reverse(all.subList(Math.max(0, all.size() - RECENT), all.size()));
        }

        /**
         * Attributes the timeout of a future to the machine's latest outstanding request, for which the future was
         * probably waiting.
         */
        void futureTimedOut(Activity timeout) {
            recent().stream()
                    .filter(exchange ->
                            exchange.client() == timeout.machine() && !exchange.isAnswered && exchange.end == null)
                    .findFirst()
                    .ifPresent(exchange -> exchange.end = timeout);
        }

        void datagram(Activity activity) {
            boolean isSent = activity.kind() == Kind.REQUEST;
            for (Exchange exchange : recent()) {
                if (exchange.request.id() != 0) {
                    continue;
                }
                boolean isAtServer = exchange.server() == activity.machine() && exchange.client() == activity.peer();
                boolean isAtClient = exchange.client() == activity.machine()
                        && exchange.request.target().equals(activity.target());
                if (isAtServer
                        && !isSent
                        && exchange.delivery == null
                        && exchange.requestText.equals(activity.text())) {
                    exchange.delivery = activity;
                    return;
                } else if (isAtServer
                        && isSent
                        && exchange.delivery != null
                        && exchange.response == null
                        && exchange.delivery.target().equals(activity.target())) {
                    exchange.addToResponse(activity, "");
                    return;
                } else if (isAtClient && !isSent && exchange.responseText.equals(activity.text())) {
                    exchange.isAnswered = true;
                    return;
                }
            }
            if (isSent) {
                begin(activity).addToRequest(activity, "");
            }
        }
    }
}
