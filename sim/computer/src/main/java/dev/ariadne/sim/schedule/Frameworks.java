package dev.ariadne.sim.schedule;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Recognizes well-known libraries by their packages, because one jar can contain both a service and its libraries. */
public final class Frameworks {
    /** The drivers, pools, mappers, HTTP clients, loggers and frameworks between a service and its sockets. A shaded jar can add a prefix to these packages. */
    private static final Pattern FRAMEWORK = Pattern.compile("""
            (?x) (^|\\.) ( org\\.(postgresql|mariadb|hibernate|springframework|jooq|jdbi|skife|mybatis|jboss|glassfish|jetbrains\\.exposed)
              | org\\.apache\\.(commons|ibatis|openjpa|tomcat|catalina|coyote|http|hc) | org\\.eclipse\\.(persistence|jetty)
              | com\\.(mysql|zaxxer|mchange|querydsl|arjuna|atomikos|p6spy|baomidou|codahale|alibaba\\.druid|google\\.(common|inject))
              | io\\.(agroal|ebean\\w*|r2dbc|netty|vertx|quarkus|micronaut|micrometer|dropwizard)
              | org\\.slf4j | ch\\.qos\\.logback | org\\.apache\\.logging | okhttp3 | okio | retrofit2 ) \\.
            | ^(jakarta|javax|kotlinx?|scala|reactor|feign)\\.""");

    private static final Pattern JDBC_DRIVER =
            Pattern.compile("(^|\\.)(org\\.postgresql|org\\.mariadb\\.jdbc|com\\.mysql)\\.");

    private final Map<String, Boolean> known = new LinkedHashMap<>();

    public static boolean isJdbcDriver(String className) {
        return JDBC_DRIVER.matcher(className).find();
    }

    public boolean contain(String className) {
        return known.computeIfAbsent(className, name -> FRAMEWORK.matcher(name).find());
    }
}
