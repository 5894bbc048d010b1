package dev.ariadne.requests.spring;

import dev.ariadne.requests.Request;
import dev.ariadne.requests.RequestIdentity;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerMapping;

/** A request as a controller has received it. A replay bypasses the servlet filters, so it carries over their results. */
final class MvcRequest implements Request {
    /** Matches the attributes that belong to one dispatch. The other attributes come from the application's filters. */
    private static final Pattern OF_DISPATCH =
            Pattern.compile("(org\\.(springframework|apache|eclipse)|jakarta|io\\.undertow)\\..*");

    final Roles roles;
    private final String endpoint;
    private final MvcEndpoints endpoints;

    /** This request is only copied, and never dispatched. */
    private final MockHttpServletRequest template;

    private final Map<String, String> variables;
    private final Login login;

    private MvcRequest(
            String endpoint,
            MvcEndpoints endpoints,
            MockHttpServletRequest template,
            Map<String, String> variables,
            Login login,
            Roles roles) {
        this.endpoint = endpoint;
        this.endpoints = endpoints;
        this.template = template;
        this.variables = variables;
        this.login = login;
        this.roles = roles;
    }

    /** Consumes the body of a request. */
    static MvcRequest of(HttpServletRequest request, String endpoint, MvcEndpoints endpoints) throws IOException {
        Roles roles = new Roles(request);
        MockHttpServletRequest template = copyOf(request, roles, header -> true); // this parses the body of a form
        template.setContent(request.getInputStream().readAllBytes());
        Map<String, String> variables = new LinkedHashMap<>();
        if (request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> found) {
            found.forEach((name, value) -> variables.put(name.toString(), value.toString()));
        }
        return new MvcRequest(endpoint, endpoints, template, variables, Login.current(), roles);
    }

    private static MockHttpServletRequest copyOf(
            HttpServletRequest request, Roles roles, Predicate<String> keepsHeader) {
        MockHttpServletRequest copy =
                new MockHttpServletRequest(request.getServletContext(), request.getMethod(), request.getRequestURI()) {
                    @Override
                    public boolean isUserInRole(String role) {
                        return roles.contains(role);
                    }
                };
        copy.setScheme(request.getScheme());
        copy.setServerName(request.getServerName());
        copy.setServerPort(request.getServerPort());
        copy.setRemoteAddr(request.getRemoteAddr());
        copy.setContextPath(request.getContextPath());
        copy.setServletPath(request.getServletPath());
        copy.setPathInfo(request.getPathInfo());
        copy.setQueryString(request.getQueryString());
        copy.setParameters(request.getParameterMap());
        copy.setUserPrincipal(request.getUserPrincipal());
        copy.setRemoteUser(request.getRemoteUser());
        copy.setAuthType(request.getAuthType());
        copy.setCookies(Objects.requireNonNullElse(request.getCookies(), new Cookie[0]));
        for (String name : Collections.list(request.getHeaderNames())) {
            if (keepsHeader.test(name) && !name.equalsIgnoreCase("Cookie")) {
                Collections.list(request.getHeaders(name)).forEach(value -> copy.addHeader(name, value));
            }
        }
        copy.setCharacterEncoding(request.getCharacterEncoding());
        Collections.list(request.getAttributeNames()).stream()
                .filter(OF_DISPATCH.asMatchPredicate().negate())
                .forEach(name -> copy.setAttribute(name, request.getAttribute(name)));
        HttpSession session = request.getSession(false);
        if (session != null) {
            HttpSession own = Objects.requireNonNull(copy.getSession());
            Collections.list(session.getAttributeNames())
                    .forEach(name -> own.setAttribute(name, session.getAttribute(name)));
        }
        return copy;
    }

    byte[] body() {
        return Objects.requireNonNullElse(template.getContentAsByteArray(), new byte[0]);
    }

    @Override
    public String endpoint() {
        return endpoint;
    }

    @Override
    public String text() {
        List<String> parameters = new ArrayList<>();
        template.getParameterMap().forEach((name, values) -> parameters.add(name + "=" + String.join(",", values)));
        return (template.getMethod() + " " + template.getRequestURI()
                        + (parameters.isEmpty() ? "" : "?" + String.join("&", parameters)) + " "
                        + new String(body(), StandardCharsets.UTF_8))
                .strip();
    }

    @Override
    public RequestIdentity identity() {
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put(
                "login",
                List.of(
                        login.identity(),
                        Optional.ofNullable(template.getUserPrincipal()).map(Principal::getName)));
        parts.put("host", template.getServerName());
        parts.put("address", template.getRemoteAddr());
        parts.put("body", ByteBuffer.wrap(body())); // the text loses the bytes that are not UTF-8
        for (String name : Collections.list(template.getHeaderNames())) {
            parts.put("header " + name.toLowerCase(Locale.ROOT), Collections.list(template.getHeaders(name)));
        }
        HttpSession session = template.getSession(false);
        if (session != null) {
            Collections.list(session.getAttributeNames()).stream()
                    .filter(OF_DISPATCH.asMatchPredicate().negate())
                    .forEach(name -> parts.put("session attribute " + name, session.getAttribute(name)));
        }
        return new RequestIdentity(text(), parts);
    }

    @Override
    public Callable<Response> sender() {
        DispatcherServlet dispatcher = endpoints.dispatcher();
        MockHttpServletRequest request = copyOf(template, roles, header -> true);
        request.setContent(body());
        return () -> {
            MockHttpServletResponse response = new MockHttpServletResponse();
            int status = login.perform(() -> {
                AsyncDispatch.complete(dispatcher, request, response);
                return response.getStatus();
            });
            String body = new String(response.getContentAsByteArray(), StandardCharsets.ISO_8859_1);
            return new Response(status, response.getRedirectedUrl() + " " + body);
        };
    }

    @Override
    public List<Request> deletions() {
        List<Request> requests = new ArrayList<>();
        for (Deletions.Deletion deletion : new Deletions(endpoint, variables, text()).among(endpoints.handlers())) {
            MockHttpServletRequest request =
                    copyOf(template, roles, header -> !header.matches("(?i)content-.*|accept"));
            request.setMethod("DELETE");
            if (template.getPathInfo() == null && !template.getServletPath().isEmpty()) {
                request.setServletPath(deletion.path());
                request.setRequestURI(template.getContextPath() + deletion.path());
            } else {
                request.setPathInfo(deletion.path());
                request.setRequestURI(template.getContextPath() + template.getServletPath() + deletion.path());
            }
            deletion.requiredTexts().stream()
                    .filter(name -> request.getParameter(name) == null)
                    .forEach(name -> request.setParameter(name, "test"));
            requests.add(new MvcRequest(deletion.endpoint(), endpoints, request, Map.of(), login, roles));
        }
        return requests;
    }
}
