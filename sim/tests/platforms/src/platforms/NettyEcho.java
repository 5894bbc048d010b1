package platforms;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;

/** Netty replaces fields of the JDK's selector. The clients send enough data to make a channel readable and writable at once. */
class NettyEcho {
    private static final int BYTES = 200_000;

    @ChannelHandler.Sharable
    static final class Echo extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object data) {
            context.writeAndFlush(data);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    public static final class Server {
        public static void main(String[] arguments) throws InterruptedException {
            new ServerBootstrap()
                    .group(new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory()))
                    .channel(NioServerSocketChannel.class)
                    .childOption(ChannelOption.SO_SNDBUF, 4096)
                    .childHandler(new Echo())
                    .bind(7000)
                    .sync();
        }
    }

    @SimTest(seeds = 3, hangSeconds = Areas.HANG_SECONDS)
    void echoes_under_faults(Sim sim) {
        sim.server("echo", Server.class).readyOnPort(7000);
        sim.clients(3, client -> {
            for (int i = 0; i < 3; i++) {
                client.retry(() -> exchange());
            }
        });
        sim.run(Faults.of(CRASH, RESET));
        Launcher.printHash(sim, "netty");
    }

    private static void exchange() throws IOException {
        try (Socket socket = new Socket("echo", 7000)) {
            socket.setSoTimeout(2000);
            socket.getOutputStream().write(new byte[BYTES]);
            if (socket.getInputStream().readNBytes(BYTES).length < BYTES) {
                throw new EOFException();
            }
        }
    }
}
