package images;

import static images.Containers.container;
import static images.Containers.differences;
import static images.Containers.file;
import static images.Containers.restart;
import static images.Containers.shell;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import dev.ariadne.sim.junit.OnMachine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

@Tag("live")
@OnMachine(hangSeconds = 600)
class RabbitMqCheck {
    @Test
    void broker_has_its_user_and_configuration_and_keeps_a_message_across_a_restart() throws Exception {
        GenericContainer<?> rabbit =
                container("rabbitmq:2-management", 5672, "RABBITMQ_DEFAULT_USER=shop", "RABBITMQ_DEFAULT_PASS=pw");
        file(rabbit, "/etc/rabbitmq/rabbitmq.conf", "channel_max = 17\n");
        rabbit.waitingFor(Wait.forLogMessage(".*Server startup complete.*", 1)).start();
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri("amqp://shop:pw@localhost:" + rabbit.getFirstMappedPort());

        try (var connection = factory.newConnection()) {
            assertThat(connection.getChannelMax()).isEqualTo(17);
            var channel = connection.createChannel();
            channel.queueDeclare("orders", true, false, false, null);
            channel.confirmSelect();
            channel.basicPublish("", "orders", MessageProperties.PERSISTENT_BASIC, "first".getBytes(UTF_8));
            channel.waitForConfirmsOrDie();
        }
        assertThat(shell(rabbit, "rabbitmqctl -s list_queues")).isEqualTo("orders\t1\n");
        assertThat(shell(rabbit, "rabbitmqadmin -u shop -p pw -f bash list users"))
                .isEqualTo("shop\n");
        restart(rabbit);
        try (var connection = factory.newConnection()) {
            assertThat(connection.createChannel().basicGet("orders", true).getBody())
                    .asString(UTF_8)
                    .isEqualTo("first");
        }
        assertThat(differences()).contains("instead of version 2.").hasLineCount(1);
    }
}
