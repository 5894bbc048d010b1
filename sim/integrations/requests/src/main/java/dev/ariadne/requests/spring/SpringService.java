package dev.ariadne.requests.spring;

import dev.ariadne.requests.ConnectionUsage;
import dev.ariadne.requests.Service;
import dev.ariadne.requests.TracedConnection;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/** Traces the connections of an application context, and finds its databases and its caches. */
final class SpringService implements Service, BeanPostProcessor {
    private static final OptionalClass ENTITY_MANAGERS = new OptionalClass("jakarta.persistence.EntityManagerFactory");
    private static final OptionalClass ENTITY_MANAGER = new OptionalClass("jakarta.persistence.EntityManager");
    private static final OptionalClass ENTITY_MANAGER_HOLDER =
            new OptionalClass("org.springframework.orm.jpa.EntityManagerHolder");
    private static final OptionalClass ROUTER =
            new OptionalClass("org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource");
    private static final OptionalClass MOCKITO = new OptionalClass("org.mockito.Mockito");
    private static final OptionalClass MOCK_DETAILS = new OptionalClass("org.mockito.MockingDetails");
    private static final OptionalClass MOCK_SETTINGS = new OptionalClass("org.mockito.mock.MockCreationSettings");
    private static final OptionalClass JPA_CACHE = new OptionalClass("jakarta.persistence.Cache");
    private static final OptionalClass HIBERNATE_CACHE = new OptionalClass("org.hibernate.Cache");
    private static final OptionalClass TRANSACTIONS =
            new OptionalClass("org.springframework.transaction.support.TransactionSynchronizationManager");

    private final ConfigurableApplicationContext context;

    SpringService(ConfigurableApplicationContext context) {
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
                    ? TracedConnection.of(ConnectionUsage.watch(connection))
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
        // The position of a database is part of the names of its tables, so a router's other targets come last.
        List<DataSource> sources = new ArrayList<>();
        Deque<DataSource> pending = new ArrayDeque<>(beansOf(DataSource.class));
        while (!pending.isEmpty()) {
            DataSource source = pending.remove();
            Optional<?> router = routerOf(source);
            Optional<Object> usual = router.flatMap(each -> ROUTER.call(each, "getResolvedDefaultDataSource"));
            Map<?, ?> targets = (Map<?, ?>) router.flatMap(each -> ROUTER.call(each, "getResolvedDataSources"))
                    .orElse(Map.of());
            usual.ifPresent(target -> pending.addFirst((DataSource) target));
            targets.entrySet().stream()
                    .sorted(Comparator.comparing(target -> String.valueOf(target.getKey())))
                    .forEach(target -> pending.add((DataSource) target.getValue()));
            if (usual.isEmpty() && targets.isEmpty()) {
                sources.add(source);
            }
        }
        return sources;
    }

    private static Optional<?> routerOf(DataSource source) {
        try {
            Class<?> type = ROUTER.type().orElse(null);
            return type != null && source.isWrapperFor(type)
                    ? Optional.ofNullable(source.unwrap(type))
                    : Optional.empty();
        } catch (SQLException | UnsupportedOperationException cannotUnwrap) {
            return Optional.empty();
        }
    }

    @Override
    public List<String> mocks() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        return Stream.of(beans.getSingletonNames())
                .flatMap(name -> Stream.ofNullable(beans.getSingleton(name)))
                .flatMap(bean -> MOCKITO.callStatic("mockingDetails", bean).stream())
                .filter(details -> MOCK_DETAILS.call(details, "isMock").equals(Optional.of(true))
                        && MOCK_DETAILS.call(details, "isSpy").equals(Optional.of(false)))
                .flatMap(details -> MOCK_DETAILS.call(details, "getMockCreationSettings").stream())
                .flatMap(settings -> MOCK_SETTINGS.call(settings, "getTypeToMock").stream())
                .map(type -> ((Class<?>) type).getSimpleName())
                .distinct()
                .sorted()
                .toList();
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
    public void flush() {
        if (TRANSACTIONS.callStatic("isCurrentTransactionReadOnly").equals(Optional.of(false))) {
            TRANSACTIONS.callStatic("getResourceMap").stream()
                    .flatMap(resources -> ((Map<?, ?>) resources).values().stream())
                    .flatMap(holder -> ENTITY_MANAGER_HOLDER.call(holder, "getEntityManager").stream())
                    .filter(manager -> ENTITY_MANAGER
                            .call(manager, "isJoinedToTransaction")
                            .equals(Optional.of(true)))
                    .toList()
                    .forEach(manager -> ENTITY_MANAGER.call(manager, "flush"));
        }
    }

    @Override
    public boolean isInTransaction() {
        return TRANSACTIONS.callStatic("isActualTransactionActive").equals(Optional.of(true));
    }
}
