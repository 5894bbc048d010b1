package dev.ariadne.requests.spring;

import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.springframework.mock.web.MockAsyncContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.servlet.DispatcherServlet;

/** Does the work of a servlet container for a handler that responds later, for example by returning a {@code Callable}. */
final class AsyncDispatch implements AsyncListener {
    private final CountDownLatch ready = new CountDownLatch(1);

    private AsyncDispatch() {}

    /** Dispatches a request, and returns when its response is complete. */
    static void complete(DispatcherServlet dispatcher, MockHttpServletRequest request, MockHttpServletResponse response)
            throws ServletException, IOException, InterruptedException {
        request.setAsyncSupported(true);
        dispatcher.service(request, response);
        while (request.isAsyncStarted() && request.getAsyncContext() instanceof MockAsyncContext context) {
            AsyncDispatch dispatch = new AsyncDispatch();
            context.addDispatchHandler(dispatch.ready::countDown);
            context.addListener(dispatch);
            if (request.isAsyncStarted()) {
                dispatch.ready.await();
            }
            if (context.getDispatchedPath() != null) {
                request.setAsyncStarted(false);
                request.setDispatcherType(DispatcherType.ASYNC);
                dispatcher.service(request, response);
                if (!request.isAsyncStarted()) {
                    context.complete();
                }
            }
        }
    }

    @Override
    public void onComplete(AsyncEvent event) {
        ready.countDown();
    }

    @Override
    public void onTimeout(AsyncEvent event) {}

    @Override
    public void onError(AsyncEvent event) {}

    @Override
    public void onStartAsync(AsyncEvent event) {}
}
