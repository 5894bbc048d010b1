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
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerAdapter;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;

/**
 * The hook for Spring MVC. Each dispatcher of a context uses the context's first suitable adapter, so this one sees the requests of MockMvc and of a
 * real port, after the filters and the login. It leaves the handling to the adapter that the dispatcher would otherwise use.
 */
final class RecordingAdapter implements HandlerAdapter, Ordered {
    /** Marks a request that has been noted. The prefix keeps the attribute out of the copies. */
    private static final String NOTED = DispatcherServlet.class.getName() + ".NOTED_BY_ARIADNE";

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
                new RejectionRecording(adapter.endpoints, recorder).addTo(beans);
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
        return adapterFor(handler).isPresent();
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

    @Override
    @SuppressWarnings("deprecation") // Spring 6 requires the method
    public long getLastModified(HttpServletRequest request, Object handler) {
        return adapterFor(handler).orElseThrow().getLastModified(request, handler);
    }

    /** Returns whether a request is a test's write that has not been noted. The caller must then note it. */
    static boolean claim(HttpServletRequest request) {
        if (Recorder.isInRequest()
                || request.getDispatcherType() != DispatcherType.REQUEST
                || !MvcEndpoints.isWrite(request.getMethod())
                || request.getAttribute(NOTED) != null) {
            return false;
        }
        request.setAttribute(NOTED, true);
        return true;
    }

    @Override
    public @Nullable ModelAndView handle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws Exception {
        HandlerAdapter adapter = adapterFor(handler).orElseThrow();
        if (!claim(request)) {
            return adapter.handle(request, response, handler);
        }
        if (handler instanceof ResourceHttpRequestHandler) { // it receives every path that no controller has
            recorder.skip(Call.WITHOUT_HANDLER, Call.Obstacle.NO_HANDLER);
            return adapter.handle(request, response, handler);
        }
        String endpoint = endpoints.nameOf(request, handler);
        if (String.valueOf(request.getContentType()).startsWith("multipart/")) {
            recorder.skip(endpoint, Call.Obstacle.MULTIPART);
            return adapter.handle(request, response, handler);
        }
        MvcRequest copy = MvcRequest.of(request, endpoint, endpoints);
        AtomicReference<@Nullable ModelAndView> view = new AtomicReference<>();
        Recorded recorded = new Recorded(request, copy);
        if (request.getAttribute(RouterFunctions.REQUEST_ATTRIBUTE) instanceof ServerRequest routed) {
            request.setAttribute(
                    RouterFunctions.REQUEST_ATTRIBUTE, ServerRequest.create(recorded, routed.messageConverters()));
        }
        recorder.record(copy, () -> {
            view.set(adapter.handle(recorded, response, handler));
            return response.getStatus();
        });
        return view.get();
    }

    /** Supplies the body again, which the recording has consumed, and notes the roles that the handler queries. */
    private static final class Recorded extends HttpServletRequestWrapper {
        private final ServletInputStream body;
        private final Roles roles;

        Recorded(HttpServletRequest request, MvcRequest copy) {
            super(request);
            body = new DelegatingServletInputStream(new ByteArrayInputStream(copy.body()));
            roles = copy.roles;
        }

        @Override
        public boolean isUserInRole(String role) {
            return roles.note(role);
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
