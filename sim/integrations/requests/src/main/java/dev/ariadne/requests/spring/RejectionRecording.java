package dev.ariadne.requests.spring;

import dev.ariadne.requests.Recorder;
import dev.ariadne.sim.suite.requests.Call;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;

/** Notes the write requests that reach the dispatcher but no handler, because no mapping matches or an interceptor stops them. */
record RejectionRecording(MvcEndpoints endpoints, Recorder recorder)
        implements HandlerInterceptor, HandlerExceptionResolver, Ordered {
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception thrown) {
        if (RecordingAdapter.claim(request)) {
            recorder.skip(endpoints.nameOf(request, handler), Call.Obstacle.INTERCEPTED);
        }
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception thrown) {
        if (handler == null && RecordingAdapter.claim(request)) {
            recorder.skip(request.getMethod() + " without a handler", Call.Obstacle.REJECTED);
        }
        return null;
    }
}
