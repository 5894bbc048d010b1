package dev.ariadne.requests;

import java.util.List;
import java.util.concurrent.Callable;

/** A write request that can be sent again, with its login. */
public interface Request {
    /** Returns the method and the pattern of the path, such as {@code POST /orders/{id}/items}. */
    String endpoint();

    /** Returns the method, the path, the query and the body, for reports. It omits the login and the headers. */
    String text();

    RequestIdentity identity();

    /** Returns a task that sends the request on a new thread, and returns the response. */
    Callable<Response> sender();

    /** The response to a replay. Its content is the target of any redirect, followed by the body. */
    record Response(int status, String content) {}

    /** Returns requests that may delete an entity that this request names, the most probable first. */
    List<Request> deletions();
}
