package dev.ariadne.requests.spring;

import java.security.Principal;
import java.security.PrivilegedExceptionAction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;

/** The user of a thread, as Spring Security and JAAS know it. */
record Login(Optional<Object> securityContext, Optional<Object> subject) {
    private static final OptionalClass SECURITY =
            new OptionalClass("org.springframework.security.core.context.SecurityContextHolder");
    private static final OptionalClass SECURITY_CONTEXT =
            new OptionalClass("org.springframework.security.core.context.SecurityContext");
    private static final OptionalClass AUTHENTICATION =
            new OptionalClass("org.springframework.security.core.Authentication");
    private static final OptionalClass SUBJECT = new OptionalClass("javax.security.auth.Subject");
    private static final OptionalClass ACCESS_CONTROLLER = new OptionalClass("java.security.AccessController");

    /** This JDK has added {@code Subject.current}. Later ones no longer support its predecessor. */
    private static final int JDK_WITH_CURRENT_SUBJECT = 18;

    static Login current() {
        return new Login(
                copyOfSecurityContext(),
                Runtime.version().feature() >= JDK_WITH_CURRENT_SUBJECT
                        ? SUBJECT.callStatic("current")
                        : ACCESS_CONTROLLER
                                .callStatic("getContext")
                                .flatMap(own -> SUBJECT.callStatic("getSubject", own)));
    }

    /** The test may later put another login into the same context. */
    private static Optional<Object> copyOfSecurityContext() {
        Optional<Object> login =
                SECURITY.callStatic("getContext").flatMap(own -> SECURITY_CONTEXT.call(own, "getAuthentication"));
        return login.flatMap(authentication -> {
            Optional<Object> copy = SECURITY.callStatic("createEmptyContext");
            copy.ifPresent(context -> SECURITY_CONTEXT.call(context, "setAuthentication", authentication));
            return copy;
        });
    }

    /** Returns a value that is equal for two logins of the same user with the same authorities. */
    List<?> identity() {
        Optional<Object> login = securityContext.flatMap(own -> SECURITY_CONTEXT.call(own, "getAuthentication"));
        return List.of(
                login.map(user -> ((Principal) user).getName()),
                login.flatMap(user -> AUTHENTICATION.call(user, "getAuthorities"))
                        .map(String::valueOf),
                subject.map(user -> ((Subject) user)
                        .getPrincipals().stream().map(Principal::getName).toList()));
    }

    /** Performs a task as this user. The current thread must end with the task, because it keeps the security context. */
    <T> T perform(Callable<T> task) throws Exception {
        securityContext.ifPresent(context -> SECURITY.callStatic("setContext", context));
        return subject.isEmpty()
                ? task.call()
                : Subject.doAs((Subject) subject.get(), (PrivilegedExceptionAction<T>) task::call);
    }
}
