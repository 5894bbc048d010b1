package dev.ariadne.sim.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaSettingsTest {
    @Test
    void missing_broker_names_the_dependency() {
        assertThatIllegalStateException()
                .isThrownBy(() -> Kafka.requireClass("kafka.Kafka", ClassLoader.getPlatformClassLoader()))
                .withMessageContaining("add the test dependency org.apache.kafka:kafka_2.13");
    }

    @Test
    void only_the_first_three_of_five_brokers_are_controllers() {
        BrokerSettings settings = new BrokerSettings(List.of("a", "b", "c", "d", "e"));

        assertThat(PropertiesText.parse(settings.toText(3))).containsEntry("process.roles", "broker,controller");
        assertThat(PropertiesText.parse(settings.toText(4)))
                .containsEntry("process.roles", "broker")
                .containsEntry("listeners", "PLAINTEXT://:9092")
                .containsEntry("controller.quorum.voters", "1@a:9093,2@b:9093,3@c:9093")
                .containsEntry("default.replication.factor", "3")
                .containsEntry("min.insync.replicas", "2");
    }

    @Test
    void explicit_setting_overrides_a_later_default() {
        BrokerSettings settings = new BrokerSettings(List.of("kafka"));
        settings.put("auto.create.topics.enable", "true");
        settings.putDefault("auto.create.topics.enable", "false");

        assertThat(PropertiesText.parse(settings.toText(1))).containsEntry("auto.create.topics.enable", "true");
    }

    @Test
    void listeners_cannot_be_changed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BrokerSettings(List.of("kafka")).put("listeners", "PLAINTEXT://:1"))
                .withMessageStartingWith("The setting listeners cannot be changed");
    }

    @Test
    void topic_with_special_characters_in_its_settings_survives_its_file() {
        Topic topic = new Topic("a.b", 7, Map.of("a b=c:#", " x\\y\n\u00e9=", "cleanup.policy", "compact,delete"));

        assertThat(Topic.parse("a.b", topic.toText())).isEqualTo(topic);
    }

    @Test
    void invalid_topics_are_rejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Topic("a/b", 1, Map.of()))
                .withMessageStartingWith("'a/b' is not a valid topic name.");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Topic("a", 0, Map.of()))
                .withMessage("The topic a must have at least 1 partition, but has 0.");
    }
}
