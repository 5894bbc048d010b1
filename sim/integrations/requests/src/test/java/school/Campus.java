package school;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** A service with tenants and with several kinds of handlers. Each handler can lose an update, unless {@code school.locks} is set. */
@Configuration(proxyBeanMethods = false)
@EnableWebMvc
@Import(Campus.Scores.class)
public class Campus implements WebMvcConfigurer, HandlerInterceptor {
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    public static class Router extends AbstractRoutingDataSource {
        @Override
        protected Object determineCurrentLookupKey() {
            return TENANT.get();
        }
    }

    /** H2 calls this method for the SQL function {@code store}. */
    public static void store(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static DataSource database(String name) {
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate jdbc = new JdbcTemplate(source);
        for (String table : new String[] {"praise", "late", "clap", "wallet", "stored"}) {
            jdbc.execute("create table " + table + " (id int primary key, n int) as values (1, 0)");
        }
        jdbc.execute("create alias store for 'school.Campus.store'");
        return source;
    }

    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        registry.addResourceHandler("/files/**").addResourceLocations("classpath:/files/");
    }

    @Bean
    DataSource dataSource() {
        Router router = new Router();
        router.setDefaultTargetDataSource(database("north"));
        router.setTargetDataSources(Map.of("south", database("south")));
        return router;
    }

    @Bean
    RouterFunction<ServerResponse> routes(Scores scores) {
        return RouterFunctions.route()
                .POST("/claps", request -> {
                    scores.increment(request.body(String.class));
                    return ServerResponse.ok().build();
                })
                .build();
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        TENANT.set(request.getHeader("Tenant"));
        return !request.getRequestURI().equals("/closed");
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, Exception thrown) {
        TENANT.remove();
    }

    @RestController
    record Scores(DataSource source) {
        private String incrementOf(String table) {
            return "update " + table + " set n = 1 + "
                    + (Boolean.getBoolean("school.locks")
                            ? "n"
                            : new JdbcTemplate(source).queryForObject("select n from " + table, String.class));
        }

        int increment(String table) {
            return new JdbcTemplate(source).update(incrementOf(table));
        }

        @PostMapping("/praise")
        void praise(HttpServletRequest request) {
            if (request.isUserInRole("TEACHER")) {
                increment("praise");
            }
        }

        @PostMapping("/late")
        Callable<String> late() {
            return () -> "rows: " + increment("late");
        }

        @PostMapping({"/wallet", "/closed", "/upload"})
        void pay() {
            increment("wallet");
        }

        @PostMapping("/stored")
        void store() {
            new JdbcTemplate(source).queryForList("select store(?)", incrementOf("stored"));
        }
    }
}
