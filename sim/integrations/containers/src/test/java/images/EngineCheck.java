package images;

import static images.Containers.container;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.ListContainersCmd;
import com.github.dockerjava.api.command.SyncDockerCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import dev.ariadne.sim.junit.OnMachine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/** Checks the states and lists of the Engine API. The expected responses are those of its specification, version 1.48, and of Docker's daemon. */
@Tag("live")
@OnMachine
class EngineCheck {
    private static final int OK = 0;

    private static int status(SyncDockerCmd<?> command) {
        try {
            command.exec();
            return OK;
        } catch (DockerException e) {
            return e.getHttpStatus();
        }
    }

    private static List<String> names(ListContainersCmd command) {
        return command.exec().stream().map(entry -> entry.getNames()[0]).toList();
    }

    private static GenericContainer<?> redis(String name) {
        return container("redis:7", 6379).withCreateContainerCmdModifier(create -> create.withName(name));
    }

    @Test
    void request_that_does_not_suit_the_state_is_rejected() {
        GenericContainer<?> redis = redis("cache");
        redis.start();
        DockerClient docker = redis.getDockerClient();
        String id = redis.getContainerId();
        assertThat(status(docker.createContainerCmd("redis:7").withName("cache")))
                .isEqualTo(409);

        assertThat(status(docker.startContainerCmd(id))).isEqualTo(304);
        assertThat(status(docker.unpauseContainerCmd(id))).isEqualTo(500);
        assertThat(status(docker.removeContainerCmd(id))).isEqualTo(409);

        assertThat(status(docker.pauseContainerCmd("cache"))).isEqualTo(OK);
        assertThat(status(docker.pauseContainerCmd(id))).isEqualTo(409);
        assertThat(status(docker.startContainerCmd(id))).isEqualTo(409);
        assertThat(status(docker.execCreateCmd(id).withCmd("true"))).isEqualTo(409);
        assertThat(status(docker.removeContainerCmd(id))).isEqualTo(409);

        assertThat(status(docker.stopContainerCmd(id))).isEqualTo(OK);
        assertThat(status(docker.stopContainerCmd(id))).isEqualTo(304);
        assertThat(status(docker.killContainerCmd(id))).isEqualTo(409);
        assertThat(status(docker.pauseContainerCmd(id))).isEqualTo(409);
        assertThat(status(docker.execCreateCmd(id).withCmd("true"))).isEqualTo(409);

        assertThat(status(docker.restartContainerCmd(id))).isEqualTo(OK);
        assertThat(status(docker.removeContainerCmd(id).withForce(true))).isEqualTo(OK);
        assertThat(status(docker.startContainerCmd("cache"))).isEqualTo(404);
        assertThat(status(docker.inspectExecCmd("99"))).isEqualTo(404);
    }

    @Test
    void containers_and_images_are_listed_and_filtered() {
        GenericContainer<?> first = redis("first").withLabel("role", "a & b");
        first.start();
        redis("second").start();
        DockerClient docker = first.getDockerClient();

        assertThat(names(docker.listContainersCmd())).containsExactly("/second", "/first");
        List<Container> labelled = docker.listContainersCmd()
                .withLabelFilter(Map.of("role", "a & b"))
                .exec();
        assertThat(labelled).extracting(Container::getId).containsExactly(first.getContainerId());
        assertThat(labelled.get(0).getPorts()[0].getPublicPort()).isEqualTo(first.getFirstMappedPort());

        docker.killContainerCmd("second").exec();
        assertThat(names(docker.listContainersCmd())).containsExactly("/first");
        assertThat(names(docker.listContainersCmd().withLimit(1))).containsExactly("/second");
        assertThat(names(docker.listContainersCmd().withStatusFilter(List.of("exited"))))
                .containsExactly("/second");
        assertThat(names(docker.listContainersCmd().withShowAll(true).withExitedFilter(137)))
                .containsExactly("/second");
        assertThat(names(docker.listContainersCmd().withShowAll(true).withNameFilter(List.of("^sec", "none"))))
                .containsExactly("/second");
        assertThat(names(docker.listContainersCmd().withAncestorFilter(List.of("redis"))))
                .isEmpty();
        assertThat(status(docker.listContainersCmd().withStatusFilter(List.of("asleep"))))
                .isEqualTo(400);

        assertThat(docker.listImagesCmd().withReferenceFilter("red*").exec())
                .extracting(image -> image.getRepoTags()[0])
                .containsExactly("redis:7");
        assertThat(docker.listImagesCmd().withReferenceFilter("redis:6").exec()).isEmpty();
    }

    @Test
    void network_exists_until_it_is_removed() {
        org.testcontainers.containers.Network network = org.testcontainers.containers.Network.newNetwork();
        GenericContainer<?> redis = redis("member").withNetwork(network);
        redis.start();
        DockerClient docker = redis.getDockerClient();
        Network inspected =
                docker.inspectNetworkCmd().withNetworkId(network.getId()).exec();

        assertThat(inspected.getContainers()).containsOnlyKeys(redis.getContainerId());
        assertThat(redis.getContainerInfo().getNetworkSettings().getNetworks()).containsOnlyKeys(inspected.getName());
        assertThat(names(docker.listContainersCmd().withNetworkFilter(List.of(network.getId()))))
                .containsExactly("/member");
        assertThat(docker.listNetworksCmd().withIdFilter(network.getId()).exec())
                .hasSize(1);
        assertThat(status(docker.createNetworkCmd().withName(inspected.getName())))
                .isEqualTo(409);
        assertThat(status(docker.removeNetworkCmd(network.getId()))).isEqualTo(403);
        assertThat(status(docker.removeNetworkCmd("bridge"))).isEqualTo(403);

        redis.stop();
        network.close();
        assertThat(docker.listNetworksCmd().exec())
                .extracting(Network::getName)
                .containsExactly("bridge", "host", "none");
        assertThat(status(docker.removeNetworkCmd(inspected.getId()))).isEqualTo(404);
    }
}
