package images;

import static images.Containers.container;
import static images.Containers.differences;
import static images.Containers.file;
import static images.Containers.restart;
import static images.Containers.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.junit.OnMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;

@Tag("live")
@OnMachine
class RedisCheck {
    @Test
    void restart_keeps_the_keys_and_a_kill_loses_them() throws Exception {
        GenericContainer<?> redis = container("redis:7", 6379);
        redis.start();
        shell(redis, "redis-cli set saved 1");
        restart(redis);
        shell(redis, "redis-cli set unsaved 1");
        redis.getDockerClient().killContainerCmd(redis.getContainerId()).exec();
        assertThat(redis.getCurrentContainerInfo().getState().getExitCodeLong()).isEqualTo(137);
        redis.getDockerClient().startContainerCmd(redis.getContainerId()).exec();

        assertThat(shell(redis, "redis-cli keys '*'")).isEqualTo("saved\n");
        assertThat(redis.getLogs()).hasLineCount(3);
        assertThat(differences()).isEmpty();
    }

    @Test
    void configuration_file_and_command_apply() throws Exception {
        GenericContainer<?> redis = container("redis:7", 6380)
                .withCommand("/usr/local/etc/redis/redis.conf", "--port", "6380", "--save", "");
        file(
                redis,
                "/usr/local/etc/redis/redis.conf",
                "# own\nbind 0.0.0.0\nrequirepass \"a b\"\nappendonly \"yes\"\n");
        redis.start();

        assertThat(shell(redis, "redis-cli -p 6380 ping")).startsWith("NOAUTH");
        assertThat(shell(redis, "redis-cli -p 6380 -a 'a b' ping")).isEqualTo("PONG\n");
    }

    @Test
    @SuppressWarnings("deprecation") // many projects use bind mounts
    void mounted_folder_is_read() throws Exception {
        Files.writeString(Files.createDirectories(Path.of("/tmp/conf")).resolve("own.conf"), "timeout 7\n");
        GenericContainer<?> redis = container("redis:7", 6379)
                .withFileSystemBind("/tmp/conf", "/conf", BindMode.READ_ONLY)
                .withCommand("/conf/own.conf");
        redis.start();

        assertThat(shell(redis, "redis-cli config get timeout")).isEqualTo("timeout\n7\n");
    }

    @Test
    void eviction_and_cluster_mode_run_as_a_linux_program() throws Exception {
        GenericContainer<?> redis =
                container("redis:7", 6379).withCommand("redis-server --maxmemory 1 --cluster-enabled yes");
        redis.start();
        shell(redis, "redis-cli cluster addslotsrange 0 16383");
        Thread.sleep(3_000);

        assertThat(shell(redis, "redis-cli set a 1")).startsWith("OOM");
        restart(redis);
        assertThat(shell(redis, "redis-cli cluster info")).contains("cluster_slots_assigned:16384");
    }

    @Test
    void settings_of_docker_and_other_commands_are_reported() throws Exception {
        GenericContainer<?> redis = container("acme/redis:7", 6379)
                .withCreateContainerCmdModifier(create -> create.getHostConfig().withMemory(1L << 28));
        redis.start();

        assertThat(shell(redis, "echo hello")).isEqualTo("hello\n");
        assertThat(differences())
                .contains(
                        "ignores Docker's setting Memory.",
                        "that acme has added",
                        "runs 'sh -c echo hello' on a machine of its own")
                .hasLineCount(3);
    }
}
