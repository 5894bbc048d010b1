package dev.ariadne.sim.stack;

import static dev.ariadne.sim.stack.StackRig.MILLI;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import java.io.IOException;
import java.net.BindException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class UdpSocketTest {
    private final StackRig rig = new StackRig();

    private UdpSocket bind(int host, int port) throws BindException {
        return rig.stack(host).bindUdp(new Endpoint(IpAddress.ANY, port), SocketSettings.of(StackSettings.USUAL));
    }

    private Endpoint at(int host, int port) {
        return rig.stack(host).endpoint(new HostPort(host, port));
    }

    private static void send(UdpSocket from, Endpoint to, String text) throws IOException {
        from.sendTo(to, text.getBytes(UTF_8));
    }

    /** Receives all queued datagrams and returns them as text. */
    private static String received(UdpSocket by) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Datagram next = by.receive(); next != null; next = by.receive()) {
            all.append(new String(next.data(), UTF_8)).append(' ');
        }
        return all.toString().strip();
    }

    @Test
    void a_datagram_reaches_its_destination_port_and_identifies_its_sender() throws IOException {
        UdpSocket one = bind(1, 0);
        UdpSocket other = bind(2, 53);
        bind(2, 54);
        send(one, at(2, 53), "query");
        rig.run(MILLI);
        Datagram got = other.receive();
        assertThat(got).isNotNull();
        assertThat(got.source()).isEqualTo(at(1, one.localEndpoint().port()));
        assertThat(got.data()).isEqualTo("query".getBytes(UTF_8));
        assertThat(other.receive()).isNull();
        assertThat(rig.story)
                .anyMatch(line -> line.endsWith("UDP " + one.localEndpoint().port() + ">53 5 bytes"));
    }

    @Test
    void datagrams_can_be_lost_or_duplicated_and_corrupt_ones_are_dropped() throws IOException {
        UdpSocket one = bind(1, 0);
        UdpSocket other = bind(2, 53);
        LinkQuality good = LinkQuality.of(new Latency.Constant(100_000));
        rig.network.quality(good.withDuplicates(1, 0));
        send(one, at(2, 53), "twice");
        rig.run(MILLI);
        rig.network.quality(good.withCorruption(1));
        send(one, at(2, 53), "damaged");
        rig.run(MILLI);
        rig.network.quality(good.withLoss(1));
        send(one, at(2, 53), "lost");
        rig.run(MILLI);
        assertThat(received(other)).isEqualTo("twice twice");
    }

    @Test
    void a_connected_socket_reports_an_unreachable_port_and_ignores_other_senders() throws IOException {
        UdpSocket one = bind(1, 1000);
        send(one, at(2, 53), "anybody?");
        rig.run(MILLI);
        assertThat(one.receive()).isNull();
        one.connectTo(at(2, 53));
        send(one, at(2, 53), "anybody?");
        rig.run(MILLI);
        assertThat(one.isReadable()).isTrue();
        assertThatThrownBy(one::receive).isInstanceOf(PortUnreachableException.class);
        send(bind(3, 53), at(1, 1000), "stranger");
        send(bind(2, 53), at(1, 1000), "friend");
        rig.run(MILLI);
        assertThat(received(one)).isEqualTo("friend");
    }

    @Test
    void a_full_receive_buffer_drops_datagrams_and_an_oversized_datagram_is_rejected() throws IOException {
        UdpSocket one = bind(1, 0);
        UdpSocket other = bind(2, 53);
        for (int i = 0; i < 10; i++) {
            one.sendTo(at(2, 53), new byte[20_000]);
        }
        rig.run(MILLI);
        int count = 0;
        while (other.receive() != null) {
            count++;
        }
        assertThat(count).isEqualTo(3);
        assertThatThrownBy(() -> one.sendTo(at(2, 53), new byte[65_508]))
                .isInstanceOf(SocketException.class)
                .hasMessage("Message too long");
    }

    @Test
    void a_udp_port_has_one_socket_at_a_time_and_is_independent_of_the_tcp_port() throws IOException {
        UdpSocket one = bind(1, 53);
        rig.stack(1).bind(53);
        assertThatThrownBy(() -> bind(1, 53)).isInstanceOf(BindException.class);
        one.close();
        bind(1, 53);
        assertThatThrownBy(one::receive).hasMessage("Socket closed");
    }
}
