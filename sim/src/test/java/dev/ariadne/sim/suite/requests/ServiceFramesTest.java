package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceFramesTest {
    /** Each line has a class and a method, the innermost first. The project's classes are in the package {@code shop}. */
    private static List<String> methodsIn(String stack) {
        List<StackTraceElement> frames = stack.lines()
                .map(line -> line.split(" ", -1))
                .map(words -> new StackTraceElement(words[0], words[1], "X.java", words[0].contains("$$") ? -1 : 7))
                .toList();
        return ServiceFrames.of(frames, frame -> frame.getClassName().matches("shop\\.\\w+")).stream()
                .map(ServiceFrames::describe)
                .toList();
    }

    @Test
    void plugin_of_a_mapper_and_an_aspect_are_omitted() {
        assertThat(methodsIn("""
                org.apache.ibatis.executor.SimpleExecutor doUpdate
                java.lang.reflect.Method invoke
                org.apache.ibatis.plugin.Invocation proceed
                shop.Tenants intercept
                org.apache.ibatis.plugin.Plugin invoke
                jdk.proxy2.$Proxy9 update
                org.apache.ibatis.binding.MapperProxy invoke
                jdk.proxy2.$Proxy8 save
                shop.Orders place
                jdk.internal.reflect.DirectMethodHandleAccessor invoke
                org.springframework.aop.support.AopUtils invokeJoinpointUsingReflection
                org.springframework.aop.aspectj.MethodInvocationProceedingJoinPoint proceed
                shop.Timing around
                jdk.internal.reflect.DirectMethodHandleAccessor invoke
                org.springframework.aop.aspectj.AbstractAspectJAdvice invokeAdviceMethod
                shop.Orders$$SpringCGLIB$$0 place
                shop.Api post
                jdk.internal.reflect.DirectMethodHandleAccessor invoke
                org.springframework.web.method.support.InvocableHandlerMethod doInvoke
                """)).containsExactly("Orders.place(X.java:7)", "Api.post(X.java:7)");
    }

    @Test
    void bean_between_two_proxies_is_not_an_interceptor() {
        assertThat(methodsIn("""
                org.hibernate.Session flush
                org.springframework.aop.framework.JdkDynamicAopProxy invoke
                jdk.proxy2.$Proxy8 saveAndFlush
                shop.Orders place
                jdk.internal.reflect.DirectMethodHandleAccessor invoke
                org.springframework.aop.support.AopUtils invokeJoinpointUsingReflection
                shop.Orders$$SpringCGLIB$$0 place
                shop.Api lambda$post$0
                """)).containsExactly("Orders.place(X.java:7)", "Api.post(X.java:7)");
    }

    @Test
    void flush_before_a_commit_names_the_proxied_method() {
        assertThat(methodsIn("""
                org.hibernate.Session flush
                org.springframework.aop.framework.CglibAopProxy intercept
                shop.Orders$$SpringCGLIB$$0 place
                shop.Api post
                """)).containsExactly("Orders.place (in its proxy)", "Api.post(X.java:7)");
    }
}
