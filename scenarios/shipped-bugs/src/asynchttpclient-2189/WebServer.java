package org.asynchttpclient;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.function.Consumer;

/** Responds with the request's path on port 8000. The argument selects http, https or h2. */
public final class WebServer extends SimpleChannelInboundHandler<FullHttpRequest> {
    // This self-signed certificate and its key exist only for this test.
    private static final String CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBhDCCASmgAwIBAgIUSO8QjMbiHhdwhBJIktrCyLPHUxEwCgYIKoZIzj0EAwIw
            DjEMMAoGA1UEAwwDd2ViMCAXDTI3MDEwMTA4MzcwMFoYDzIxMjYxMjA4MDgzNzAw
            WjAOMQwwCgYDVQQDDAN3ZWIwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQsBi+f
            a4Uh9UJxSZ3NR+v0DvSlhRPu09FWkMLPFW/gIcT0dDsQUsWbkSiI4j4aol8RcYv/
            E6C/xuxqB/RZTd/co2MwYTAdBgNVHQ4EFgQUNjrZ92TX414Zlf/X3fO414QhfLQw
            HwYDVR0jBBgwFoAUNjrZ92TX414Zlf/X3fO414QhfLQwDwYDVR0TAQH/BAUwAwEB
            /zAOBgNVHREEBzAFggN3ZWIwCgYIKoZIzj0EAwIDSQAwRgIhAM5ng5XqtcfQVfDU
            8RzPPpgE+quqC4YZRRMBoVqwBdb4AiEA3QosdM3PDT39BNaQ8yrhjZXL9PIInZFx
            rmltlUBB6Do=
            -----END CERTIFICATE-----
            """;
    private static final String KEY = """
            -----BEGIN PRIVATE KEY-----
            MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgEL/xABIKbGh8YzVp
            kLF9T+WMLXGFp2ebZRNsjP1AnYuhRANCAAQsBi+fa4Uh9UJxSZ3NR+v0DvSlhRPu
            09FWkMLPFW/gIcT0dDsQUsWbkSiI4j4aol8RcYv/E6C/xuxqB/RZTd/c
            -----END PRIVATE KEY-----
            """;

    public static void main(String[] arguments) throws Exception {
        boolean http2 = arguments[0].equals("h2");
        SslContext tls = arguments[0].equals("http") ? null : tls(http2 ? "h2" : "http/1.1");
        new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
                .channel(NioServerSocketChannel.class)
                .childHandler(initializer(pipeline -> {
                    if (tls != null) {
                        pipeline.addLast(tls.newHandler(pipeline.channel().alloc()));
                    }
                    if (http2) {
                        pipeline.addLast(
                                Http2FrameCodecBuilder.forServer().build(),
                                new Http2MultiplexHandler(initializer(
                                        stream -> stream.addLast(new Http2StreamFrameToHttpObjectCodec(true)))));
                    } else {
                        pipeline.addLast(new HttpServerCodec(), new HttpServerKeepAliveHandler());
                    }
                }))
                .bind(8000)
                .sync();
    }

    private static SslContext tls(String protocol) throws IOException {
        return SslContextBuilder.forServer(
                        new ByteArrayInputStream(CERTIFICATE.getBytes(UTF_8)),
                        new ByteArrayInputStream(KEY.getBytes(UTF_8)))
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        protocol))
                .build();
    }

    private static ChannelHandler initializer(Consumer<ChannelPipeline> addCodecs) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                addCodecs.accept(channel.pipeline());
                channel.pipeline().addLast(new HttpObjectAggregator(1024), new WebServer());
            }
        };
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        var response = new DefaultFullHttpResponse(
                request.protocolVersion(), HttpResponseStatus.OK, Unpooled.copiedBuffer(request.uri(), UTF_8));
        HttpUtil.setContentLength(response, response.content().readableBytes());
        HttpUtil.setKeepAlive(response, !request.uri().startsWith("/close/"));
        context.writeAndFlush(response);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
