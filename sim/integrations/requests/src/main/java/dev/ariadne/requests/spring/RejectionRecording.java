package dev.ariadne.requests.spring;

import dev.ariadne.requests.Recorder;
import dev.ariadne.sim.suite.requests.Call;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.handler.MappedInterceptor;

/** Notes the write requests that reach the dispatcher but no handler, because no mapping matches or an interceptor stops them. */
record RejectionRecording(MvcEndpoints endpoints, Recorder recorder)
        implements HandlerInterceptor, HandlerExceptionResolver, Ordered {
    /** A dispatcher uses its default resolvers only if the context has none, so such a context gets no resolver. */
    void addTo(ConfigurableListableBeanFactory beans) {
        if (beans instanceof BeanDefinitionRegistry registry) {
            register(registry, MappedInterceptor.class, new MappedInterceptor(null, this));
            if (beans.getBeanNamesForType(HandlerExceptionResolver.class, true, false).length > 0) {
                register(registry, RejectionRecording.class, this);
            }
        }
    }

    /** The bean must not make the injection of the application's own interceptor or resolver ambiguous. */
    private static <T> void register(BeanDefinitionRegistry registry, Class<T> type, T bean) {
        RootBeanDefinition definition = new RootBeanDefinition(type, () -> bean);
        definition.setAutowireCandidate(false);
        definition.setSynthetic(true);
        registry.registerBeanDefinition("ariadne" + type.getSimpleName(), definition);
    }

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
            recorder.skip(Call.WITHOUT_HANDLER, Call.Obstacle.NO_HANDLER);
        }
        return null;
    }
}
