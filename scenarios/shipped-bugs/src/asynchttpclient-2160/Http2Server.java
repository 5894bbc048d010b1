package org.asynchttpclient;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Frame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;

/** A cleartext HTTP/2 server that echoes request bodies. /reset resets the stream, and /goaway closes the connection gracefully. */
public final class Http2Server {
    private Http2Server() {}

    public static void main(String[] arguments) throws InterruptedException {
        new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        // The tests reset many streams, so the rate limits for RST_STREAM are off.
                        connection
                                .pipeline()
                                .addLast(Http2FrameCodecBuilder.forServer()
                                        .initialSettings(
                                                Http2Settings.defaultSettings().maxConcurrentStreams(4))
                                        .decoderEnforceMaxRstFramesPerWindow(0, 0)
                                        .encoderEnforceMaxRstFramesPerWindow(0, 0)
                                        .gracefulShutdownTimeoutMillis(1000)
                                        .build());
                        connection.pipeline().addLast(new Http2MultiplexHandler(new ChannelInitializer<Channel>() {
                            @Override
                            protected void initChannel(Channel stream) {
                                stream.pipeline().addLast(new Echo());
                            }
                        }));
                    }
                })
                .bind(8080)
                .sync()
                .channel()
                .closeFuture()
                .sync();
    }

    private static final class Echo extends SimpleChannelInboundHandler<Http2Frame> {
        private final StringBuilder body = new StringBuilder();
        private String path;

        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2Frame frame) {
            if (frame instanceof Http2HeadersFrame headers) {
                path = headers.headers().path().toString();
            } else if (frame instanceof Http2DataFrame data) {
                body.append(data.content().toString(UTF_8));
                if (data.isEndStream()) {
                    context.executor().execute(() -> respond(context));
                }
            }
        }

        private void respond(ChannelHandlerContext context) {
            if (path.equals("/reset")) {
                context.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.INTERNAL_ERROR));
                return;
            }
            context.writeAndFlush(new DefaultHttp2HeadersFrame(new DefaultHttp2Headers().status("200")));
            if (path.equals("/goaway")) {
                context.channel().parent().close();
            }
            context.writeAndFlush(new DefaultHttp2DataFrame(ByteBufUtil.writeUtf8(context.alloc(), body), true));
        }
    }
}
