package dev.ariadne.requests.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.web.method.HandlerMethod;

class DeletionsTest {
    @Test
    void deletion_of_the_requests_own_entity_precedes_those_of_its_parents() throws NoSuchMethodException {
        HandlerMethod any = new HandlerMethod(new Object(), "toString");
        Map<String, HandlerMethod> handlers = new LinkedHashMap<>();
        handlers.put("DELETE /courses/{course}", any);
        handlers.put("DELETE /lessons/{lesson}", any);

        Deletions deletions =
                new Deletions("PUT /courses/{course}/lessons/{lesson}", Map.of("course", "1", "lesson", "2"), "");

        assertThat(deletions.among(handlers))
                .extracting(Deletions.Deletion::path)
                .startsWith("/lessons/2", "/courses/1");
    }
}
