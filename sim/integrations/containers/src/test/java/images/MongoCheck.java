package images;

import static images.Containers.container;
import static images.Containers.differences;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.ariadne.sim.junit.OnMachine;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

@Tag("live")
@OnMachine
class MongoCheck {
    @Test
    void root_user_turns_authorization_on_and_options_apply() {
        GenericContainer<?> mongo = container(
                        "mongo:8", 27017, "MONGO_INITDB_ROOT_USERNAME=root", "MONGO_INITDB_ROOT_PASSWORD=pw")
                .withCommand("--notablescan");
        mongo.start();
        String address = "localhost:" + mongo.getFirstMappedPort();

        try (MongoClient anonymous = MongoClients.create("mongodb://" + address);
                MongoClient root = MongoClients.create("mongodb://root:pw@" + address)) {
            root.getDatabase("shop").getCollection("items").insertOne(new Document("name", "pear"));
            assertThatThrownBy(() -> anonymous
                            .getDatabase("shop")
                            .getCollection("items")
                            .find()
                            .first())
                    .hasMessageContaining("requires authentication");
            assertThatThrownBy(() -> root.getDatabase("shop")
                            .getCollection("items")
                            .find(new Document("name", "pear"))
                            .first())
                    .hasMessageContaining("notablescan");
        }
        assertThat(differences()).isEmpty();
    }
}
