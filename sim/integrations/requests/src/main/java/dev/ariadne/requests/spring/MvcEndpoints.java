package dev.ariadne.requests.spring;

import jakarta.servlet.ServletException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.mock.web.MockServletConfig;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** The controllers of a context, and a dispatcher that sends replayed requests to them. */
final class MvcEndpoints {
    private final WebApplicationContext context;
    private @Nullable DispatcherServlet dispatcher;

    MvcEndpoints(WebApplicationContext context) {
        this.context = context;
    }

    static boolean isWrite(String method) {
        return List.of("POST", "PUT", "PATCH", "DELETE").contains(method);
    }

    List<String> writes() {
        return List.copyOf(handlers().keySet());
    }

    /** Returns the handler of each write endpoint. */
    Map<String, HandlerMethod> handlers() {
        Map<String, HandlerMethod> handlers = new TreeMap<>();
        for (RequestMappingHandlerMapping mapping :
                context.getBeansOfType(RequestMappingHandlerMapping.class).values()) {
            mapping.getHandlerMethods()
                    .forEach((info, handler) -> info.getMethodsCondition().getMethods().stream()
                            .filter(method -> isWrite(method.name()))
                            .forEach(method -> info.getPatternValues()
                                    .forEach(path -> handlers.put(method + " " + path, handler))));
        }
        return handlers;
    }

    DispatcherServlet dispatcher() {
        if (dispatcher == null) {
            DispatcherServlet created = new DispatcherServlet(context);
            created.setPublishContext(false);
            try {
                created.init(new MockServletConfig(Objects.requireNonNull(context.getServletContext()), "replay"));
            } catch (ServletException e) {
                throw new IllegalStateException(e);
            }
            dispatcher = created;
        }
        return dispatcher;
    }
}
