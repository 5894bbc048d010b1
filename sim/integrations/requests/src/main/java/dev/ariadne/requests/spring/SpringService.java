package dev.ariadne.requests.spring;

import dev.ariadne.requests.Service;
import dev.ariadne.requests.TracedConnection;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;

/** Traces the connections of an application context, and finds its databases and its caches. */
final class SpringService implements Service, BeanPostProcessor {
    private static final OptionalClass ENTITY_MANAGERS = new OptionalClass("jakarta.persistence.EntityManagerFactory");
    private static final OptionalClass JPA_CACHE = new OptionalClass("jakarta.persistence.Cache");
    private static final OptionalClass HIBERNATE_CACHE = new OptionalClass("org.hibernate.Cache");
    private static final OptionalClass TRANSACTIONS =
            new OptionalClass("org.springframework.transaction.support.TransactionSynchronizationManager");

    /** The properties with which JPA, Hibernate and EclipseLink generate a schema. */
    private static final List<String> GENERATION = List.of(
            "jakarta.persistence.schema-generation.database.action",
            "hibernate.hbm2ddl.auto",
            "eclipselink.ddl-generation");

    private final ApplicationContext context;

    SpringService(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof DataSource)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        // Other beans may need the class of the data source, such as that of a pool.
        int modifiers = bean.getClass().getModifiers();
        proxy.setProxyTargetClass(Modifier.isPublic(modifiers) && !Modifier.isFinal(modifiers));
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result instanceof Connection connection && call.getMethod().getReturnType() == Connection.class
                    ? TracedConnection.of(connection)
                    : result;
        });
        return proxy.getProxy(context.getClassLoader());
    }

    private <T> Collection<T> beansOf(Class<T> type) {
        return BeanFactoryUtils.beansOfTypeIncludingAncestors(context, type, false, true)
                .values();
    }

    private Stream<?> entityManagerFactories() {
        return ENTITY_MANAGERS.type().stream().flatMap(type -> beansOf(type).stream());
    }

    @Override
    public List<DataSource> dataSources() {
        return List.copyOf(beansOf(DataSource.class));
    }

    @Override
    public void clearCaches() {
        for (CacheManager caches : beansOf(CacheManager.class)) {
            caches.getCacheNames()
                    .forEach(name -> Optional.ofNullable(caches.getCache(name)).ifPresent(Cache::invalidate));
        }
        entityManagerFactories()
                .flatMap(factory -> ENTITY_MANAGERS.call(factory, "getCache").stream())
                .forEach(cache -> {
                    JPA_CACHE.call(cache, "evictAll");
                    HIBERNATE_CACHE.call(cache, "evictAllRegions"); // also the results of queries
                });
    }

    @Override
    public boolean hasGeneratedSchema() {
        return entityManagerFactories()
                .flatMap(factory -> ENTITY_MANAGERS.call(factory, "getProperties").stream())
                .flatMap(properties -> GENERATION.stream().map(name -> "" + ((Map<?, ?>) properties).get(name)))
                .anyMatch(action -> action.matches("(?i).*(create|update).*"));
    }

    @Override
    public boolean isInTransaction() {
        return TRANSACTIONS.callStatic("isActualTransactionActive").equals(Optional.of(true));
    }
}
