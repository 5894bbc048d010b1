package dev.ariadne.requests.spring;

import dev.ariadne.requests.Recorder;
import dev.ariadne.sim.suite.requests.Call;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.mock.web.DelegatingServletInputStream;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerAdapter;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/**
 * The hook for Spring MVC. Each dispatcher of a context uses the context's first suitable adapter, so this one sees the requests of MockMvc and of a
 * real port, after the filters and the login. It leaves the handling to the adapter that the dispatcher would otherwise use.
 */
final class RecordingAdapter implements HandlerAdapter, Ordered {
    private final WebApplicationContext context;
    private final MvcEndpoints endpoints;
    private final Recorder recorder;
    private volatile @Nullable List<HandlerAdapter> others;

    private RecordingAdapter(WebApplicationContext context, Recorder recorder) {
        this.context = context;
        this.recorder = recorder;
        endpoints = new MvcEndpoints(context);
    }

    /** A dispatcher uses its default adapters only if the context has none, so such a context stays as it is. */
    static void addTo(ConfigurableApplicationContext context, Recorder recorder) {
        context.addBeanFactoryPostProcessor(beans -> {
            if (context instanceof WebApplicationContext web
                    && beans.getBeanNamesForType(RequestMappingHandlerAdapter.class, true, false).length > 0) {
                RecordingAdapter adapter = new RecordingAdapter(web, recorder);
                beans.registerSingleton(RecordingAdapter.class.getName(), adapter);
                context.addApplicationListener(event -> {
                    if (event instanceof ContextRefreshedEvent) {
                        recorder.declare(adapter.endpoints.writes());
                    }
                });
            }
        });
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public boolean supports(Object handler) {
        return handler instanceof HandlerMethod && adapterFor(handler).isPresent();
    }

    private Optional<HandlerAdapter> adapterFor(Object handler) {
        List<HandlerAdapter> known = others;
        if (known == null) {
            known = BeanFactoryUtils.beansOfTypeIncludingAncestors(context, HandlerAdapter.class).values().stream()
                    .filter(adapter -> !(adapter instanceof RecordingAdapter))
                    .sorted(AnnotationAwareOrderComparator.INSTANCE)
                    .toList();
            others = known;
        }
        return known.stream().filter(adapter -> adapter.supports(handler)).findFirst();
    }

    /** Spring's own adapter for controllers also returns -1. */
    @Override
    @SuppressWarnings("deprecation") // Spring 6 requires the method
    public long getLastModified(HttpServletRequest request, Object handler) {
        return -1;
    }

    @Override
    public @Nullable ModelAndView handle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws Exception {
        HandlerAdapter adapter = adapterFor(handler).orElseThrow();
        if (Recorder.isInRequest()
                || request.getDispatcherType() != DispatcherType.REQUEST
                || !MvcEndpoints.isWrite(request.getMethod())) {
            return adapter.handle(request, response, handler);
        }
        String route = request.getMethod() + " " + request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
        String endpoint = endpoints.nameOf(route, (HandlerMethod) handler);
        if (String.valueOf(request.getContentType()).startsWith("multipart/")) {
            recorder.skip(endpoint, Call.Obstacle.MULTIPART);
            return adapter.handle(request, response, handler);
        }
        MvcRequest copy = MvcRequest.of(request, endpoint, endpoints);
        AtomicReference<@Nullable ModelAndView> view = new AtomicReference<>();
        recorder.record(copy, () -> {
            view.set(adapter.handle(new WithBody(request, copy.body()), response, handler));
            return response.getStatus();
        });
        return view.get();
    }

    /** Supplies the body again, which the recording has consumed. */
    private static final class WithBody extends HttpServletRequestWrapper {
        private final ServletInputStream body;

        WithBody(HttpServletRequest request, byte[] bytes) {
            super(request);
            body = new DelegatingServletInputStream(new ByteArrayInputStream(bytes));
        }

        @Override
        public ServletInputStream getInputStream() {
            return body;
        }

        @Override
        public BufferedReader getReader() throws IOException {
            return new BufferedReader(
                    new InputStreamReader(body, Objects.requireNonNullElse(getCharacterEncoding(), "ISO-8859-1")));
        }
    }
}
