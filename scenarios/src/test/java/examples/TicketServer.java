package examples;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Issues unique numbers over HTTP. A file records the upper bound of the numbers that may have been issued. */
public final class TicketServer {
    private static final int RESERVED = 1_000;

    private final Path file;
    private long next;
    private long end;

    private TicketServer(Path file) throws IOException {
        this.file = file;
        end = Files.exists(file) ? Long.parseLong(Files.readString(file)) : 0;
        next = end;
    }

    /** Allocates the given count of consecutive numbers, and returns the first. */
    private synchronized long take(int count) throws IOException {
        if (next + count > end) {
            reserve(next + count + RESERVED);
        }
        next += count;
        return next - count;
    }

    private void reserve(long upTo) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel out = FileChannel.open(
                fresh, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            ByteBuffer text = StandardCharsets.UTF_8.encode("" + upTo);
            while (text.hasRemaining()) {
                out.write(text);
            }
            out.force(true);
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(file.getParent())) {
            directory.force(true);
        }
        end = upTo;
    }

    private final class Tickets extends SimpleChannelInboundHandler<FullHttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) throws IOException {
            int count = Integer.parseInt(
                    new QueryStringDecoder(request.uri()).path().substring(1));
            long first = take(count);
            ByteBuf body = context.alloc().buffer();
            for (long ticket = first; ticket < first + count; ticket++) {
                body.writeCharSequence(ticket + "\n", StandardCharsets.US_ASCII);
            }
            DefaultFullHttpResponse response =
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, body);
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
            HttpUtil.setKeepAlive(response, HttpUtil.isKeepAlive(request));
            context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            System.out.println("connection: " + cause);
            var unused = context.close();
        }
    }

    public static void main(String[] arguments) throws Exception {
        TicketServer server = new TicketServer(Path.of(arguments[1]));
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(new ReadTimeoutHandler(5))
                                .addLast(new HttpServerCodec())
                                .addLast(new HttpObjectAggregator(1_000))
                                .addLast(server.new Tickets());
                    }
                })
                .bind(Integer.parseInt(arguments[0]))
                .sync();
        System.out.println("begins at " + server.next);
    }
}
