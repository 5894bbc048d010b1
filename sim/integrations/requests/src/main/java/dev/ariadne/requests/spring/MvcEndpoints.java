package dev.ariadne.requests.spring;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.mock.web.MockServletConfig;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.condition.AbstractRequestCondition;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** The controllers of a context, and a dispatcher that sends replayed requests to them. */
final class MvcEndpoints {
    private final WebApplicationContext context;
    private @Nullable DispatcherServlet dispatcher;

    /** @param route the HTTP method and the path */
    private record Mapping(String route, RequestMappingInfo info, HandlerMethod handler) {
        /** Returns the route. If several handlers share it, their conditions distinguish them, as in {@code POST /orders params [draft]}. */
        String nameAmong(List<Mapping> all) {
            if (all.stream().filter(other -> other.route.equals(route)).count() == 1) {
                return route;
            }
            boolean needsVersion = all.stream()
                            .filter(other -> other.withConditions().equals(withConditions()))
                            .count()
                    > 1;
            return withConditions() + (needsVersion ? version() : "");
        }

        /** Mappings have versions since Spring 7. */
        private String version() {
            return Optional.ofNullable(ReflectionUtils.findMethod(RequestMappingInfo.class, "getVersionCondition"))
                    .map(method -> (AbstractRequestCondition<?>) ReflectionUtils.invokeMethod(method, info))
                    .map(condition -> describe("version", condition))
                    .orElse("");
        }

        private String withConditions() {
            return route
                    + describe("params", info.getParamsCondition())
                    + describe("headers", info.getHeadersCondition())
                    + describe("consumes", info.getConsumesCondition())
                    + describe("produces", info.getProducesCondition());
        }

        private static String describe(String label, AbstractRequestCondition<?> condition) {
            return condition.isEmpty() ? "" : " " + label + " " + condition;
        }
    }

    MvcEndpoints(WebApplicationContext context) {
        this.context = context;
    }

    static boolean isWrite(String method) {
        return List.of("POST", "PUT", "PATCH", "DELETE").contains(method);
    }

    List<String> writes() {
        List<Mapping> all = mappings();
        return all.stream()
                .map(mapping -> mapping.nameAmong(all))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the name of the endpoint that a request has reached. */
    String nameOf(HttpServletRequest request, Object anyHandler) {
        String route = request.getMethod() + " "
                + Objects.requireNonNullElse(
                        request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE), request.getRequestURI());
        if (!(anyHandler instanceof HandlerMethod handler)) {
            return route;
        }
        List<Mapping> all = mappings();
        return all.stream()
                .filter(mapping -> mapping.route.equals(route)
                        && mapping.handler.getMethod().equals(handler.getMethod())
                        && mapping.handler.getBeanType().equals(handler.getBeanType()))
                .findFirst()
                .map(mapping -> mapping.nameAmong(all))
                .orElse(route);
    }

    /** Returns one handler for each method and path. */
    Map<String, HandlerMethod> handlers() {
        Map<String, HandlerMethod> handlers = new TreeMap<>();
        mappings().forEach(mapping -> handlers.put(mapping.route, mapping.handler));
        return handlers;
    }

    private List<Mapping> mappings() {
        List<Mapping> all = new ArrayList<>();
        for (RequestMappingHandlerMapping mapping :
                context.getBeansOfType(RequestMappingHandlerMapping.class).values()) {
            mapping.getHandlerMethods()
                    .forEach((info, handler) -> info.getMethodsCondition().getMethods().stream()
                            .filter(method -> isWrite(method.name()))
                            .forEach(method -> info.getPatternValues()
                                    .forEach(path -> all.add(new Mapping(method + " " + path, info, handler)))));
        }
        return all;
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
