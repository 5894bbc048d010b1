package school;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import org.junit.jupiter.api.Test;
import org.springframework.test.context.ContextConfiguration;

/** Ordinary tests of the {@link Postroom}. */
@ContextConfiguration(classes = Postroom.class)
class PostroomExamples extends Examples.Base {
    @Test
    void receivesParcel() throws Exception {
        send(post("/parcels"));
    }

    @Test
    void sendsLetter() throws Exception {
        send(post("/letters"));
    }

    @Test
    void sendsBill() throws Exception {
        send(post("/bills"));
    }

    @Test
    void sellsStamp() throws Exception {
        send(post("/stamps"));
    }
}
