package dev.ariadne.kvstore.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.internal.http.Sockets;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GenericFutureListener;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls a scripted server on a raw socket. */
@Tag("live")
@OnMachine
class PeerCallsTest {
    private static final NodeId PEER = NodeId.of(2);
    private static final long LONG = TimeUnit.SECONDS.toNanos(20);

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, Sockets.BEST.handlers());
    private ServerSocket server;
    private PeerCalls calls;
    private long attempt;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Address address = new Address("127.0.0.1", server.getLocalPort());
        calls = new PeerCalls(loops, id -> id.equals(PEER) ? address : null, new Access(null, "secret"), line -> {});
    }

    private void listenAnew() throws IOException {
        server.close();
        listen();
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void idle_connection_is_reused_for_the_next_call() throws Exception {
        KvRequest first = request();
        CompletableFuture<KvReply> firstReply = calls.callAsync(PEER, first, LONG);
        try (Socket peer = server.accept()) {
            assertThat(receive(peer)).isEqualTo(first);
            answer(peer, "200 OK", KvCodec.encode(new KvReply.Unknown(first.id())));
            assertThat(firstReply.get()).isEqualTo(new KvReply.Unknown(first.id()));
            KvRequest second = request();
            CompletableFuture<KvReply> secondReply = calls.callAsync(PEER, second, LONG);
            assertThat(receive(peer)).as("on the same connection").isEqualTo(second);
            KvRequest third = request();
            CompletableFuture<KvReply> thirdReply = calls.callAsync(PEER, third, LONG);
            try (Socket another = server.accept()) {
                assertThat(receive(another))
                        .as("on a new connection, because the first is busy")
                        .isEqualTo(third);
                answer(another, "200 OK", KvCodec.encode(new KvReply.Unknown(third.id())));
                assertThat(thirdReply.get()).isEqualTo(new KvReply.Unknown(third.id()));
            }
            answer(peer, "401 Unauthorized", Bytes.EMPTY);
            assertThat(secondReply.get())
                    .as("a 401 means that the request had no effect")
                    .isInstanceOf(KvReply.Refused.class);
        }
    }

    @Test
    void failed_call_closes_the_idle_connections_to_its_server() throws Exception {
        CompletableFuture<KvReply> failing = calls.callAsync(PEER, request(), LONG);
        try (Socket broken = server.accept()) {
            receive(broken);
            CompletableFuture<KvReply> other = calls.callAsync(PEER, request(), LONG);
            try (Socket idle = server.accept()) {
                answer(
                        idle,
                        "200 OK",
                        KvCodec.encode(new KvReply.Unknown(receive(idle).id())));
                other.get();
                broken.shutdownOutput();

                assertThat(failing.get()).isInstanceOf(KvReply.Unknown.class);
                idle.setSoTimeout(20_000);
                assertThat(idle.getInputStream().read()).isNegative();
            }
        }
    }

    @Test
    void request_that_was_never_sent_is_refused() throws Exception {
        assertThat(calls.callAsync(NodeId.of(3), request(), LONG).get()).isInstanceOf(KvReply.Refused.class);
        server.close();
        assertThat(calls.callAsync(PEER, request(), LONG).get()).isInstanceOf(KvReply.Refused.class);
    }

    @Test
    void request_that_may_have_arrived_ends_unknown_and_is_not_retried() throws Exception {
        for (String end : new String[] {"hangs up", "answers nonsense", "says it failed", "says nothing"}) {
            KvRequest request = request();
            CompletableFuture<KvReply> reply =
                    calls.callAsync(PEER, request, end.equals("says nothing") ? 300_000_000L : LONG);
            try (Socket peer = server.accept()) {
                assertThat(receive(peer)).isEqualTo(request);
                switch (end) {
                    case "hangs up" -> peer.shutdownOutput();
                    case "answers nonsense" -> answer(peer, "200 OK", Bytes.utf8("nonsense"));
                    case "says it failed" -> answer(peer, "500 Internal Server Error", Bytes.EMPTY);
                    default -> assertThat(reply).isNotDone();
                }
                assertThat(reply.get()).as(end).isEqualTo(new KvReply.Unknown(request.id()));
                if (end.equals("says nothing")) {
                    assertThat(peer.getInputStream().read())
                            .as("the client closes the connection")
                            .isNegative();
                }
            }
            listenAnew();
        }
    }

    @Test
    void failed_tls_handshake_refuses_the_request_and_is_logged_once() throws Exception {
        List<String> complaints = new CopyOnWriteArrayList<>();
        Address address = new Address("127.0.0.1", server.getLocalPort());
        PeerCalls secure =
                new PeerCalls(loops, id -> address, new Access(SSLContext.getDefault(), null), complaints::add);
        for (int i = 0; i < 3; i++) {
            CompletableFuture<KvReply> reply = secure.callAsync(PEER, request(), LONG);
            server.accept().close();
            assertThat(reply.get()).isInstanceOf(KvReply.Refused.class);
        }
        assertThat(complaints).hasSize(1).first().asString().contains(address.toString(), "certificate");
    }

    @Test
    void request_is_refused_if_its_connection_closes_immediately() throws Exception {
        Address address = new Address("127.0.0.1", server.getLocalPort());
        EventLoopGroup held = new HeldUp();
        PeerCalls secure = new PeerCalls(held, id -> address, new Access(SSLContext.getDefault(), null), line -> {});
        CompletableFuture<Void> hungUp = CompletableFuture.runAsync(() -> {
            try {
                server.accept().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(secure.callAsync(PEER, request(), LONG).get()).isInstanceOf(KvReply.Refused.class);
        hungUp.get();
        held.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** Delays the connecting thread until the connection has closed, as can happen on a busy computer. */
    private static final class HeldUp extends MultiThreadIoEventLoopGroup {
        HeldUp() {
            super(1, Sockets.BEST.handlers());
        }

        @Override
        public ChannelFuture register(Channel channel) {
            ChannelFuture registered = super.register(channel);
            return new DefaultChannelPromise(channel, GlobalEventExecutor.INSTANCE) {
                @Override
                public ChannelPromise addListener(GenericFutureListener<? extends Future<? super Void>> connects) {
                    super.addListener(connects);
                    registered.addListener(done -> setSuccess());
                    channel.closeFuture().awaitUninterruptibly();
                    while (channel.pipeline().get(SslHandler.class) != null) {
                        Thread.onSpinWait(); // Netty removes the handlers shortly after closing
                    }
                    return this;
                }
            };
        }
    }

    private KvRequest request() {
        return new KvRequest(new RequestId(1, ++attempt), new Get(Bytes.utf8("key")));
    }

    private static KvRequest receive(Socket peer) throws Exception {
        DataInputStream in = new DataInputStream(peer.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        assertThat(head).startsWith("POST /v1/rpc HTTP/1.1\r\n").contains("authorization: Bearer secret\r\n", "host: ");
        int at = head.indexOf("content-length: ") + 16;
        byte[] body = in.readNBytes(Integer.parseInt(head.substring(at, head.indexOf("\r\n", at))));
        return KvCodec.decodeRequest(Bytes.wrap(body));
    }

    private static void answer(Socket peer, String status, Bytes body) throws IOException {
        peer.getOutputStream()
                .write(("HTTP/1.1 " + status + "\r\nContent-Length: " + body.length() + "\r\n\r\n")
                        .getBytes(ISO_8859_1));
        peer.getOutputStream().write(body.toByteArray());
    }
}
