package io.vertxraft.peer.impl;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Set;

/**
 * Gives all unknown HTTP methods one name before Vert.x sees them, so that callers cannot add
 * series to its metrics without limit.
 */
public final class MethodLabels {
  private static final Set<String> KNOWN =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

  private MethodLabels() {}

  private static String of(String method) {
    return KNOWN.contains(method) ? method : "OTHER";
  }

  /** Covers a connection that Vert.x has just reported; does nothing for null. */
  public static void connected(Channel channel) {
    if (channel == null) {
      return;
    }
    Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
    if (http2 == null) {
      coverHttp1(channel.pipeline());
    } else {
      http2.decoder().frameListener(new Http2(http2.decoder().frameListener()));
    }
  }

  /**
   * Covers the first request on a port that detects the protocol, which Vert.x decodes before it
   * reports the connection.
   */
  public static void accepted(Channel channel) {
    channel.pipeline().addFirst(new FirstBytes());
  }

  private static void coverHttp1(ChannelPipeline pipeline) {
    ChannelHandlerContext decoder = pipeline.context(HttpRequestDecoder.class);
    if (decoder != null && pipeline.get(Http1.class) == null) {
      pipeline.addAfter(decoder.name(), null, new Http1());
    }
  }

  /** Passes on single bytes, so that the decoder exists before it has a whole request. */
  private static final class FirstBytes extends ChannelInboundHandlerAdapter {
    /** The length of the HTTP/2 preface, within which Vert.x chooses the protocol. */
    private int remaining = 24;

    @Override
    public void channelRead(ChannelHandlerContext handler, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      for (; remaining > 0 && bytes.isReadable(); remaining--) {
        handler.fireChannelRead(bytes.readBytes(1));
        coverHttp1(handler.pipeline());
      }
      if (bytes.isReadable()) {
        handler.pipeline().remove(this);
        handler.fireChannelRead(bytes);
      } else {
        bytes.release();
      }
    }
  }

  private static final class Http1 extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext handler, Object message) {
      if (message instanceof HttpRequest head) {
        head.setMethod(HttpMethod.valueOf(of(head.method().name())));
      }
      handler.fireChannelRead(message);
    }
  }

  private static final class Http2 extends Http2FrameListenerDecorator {
    Http2(Http2FrameListener next) {
      super(next);
    }

    /** Netty's connection decoder reports all headers through this overload. */
    @Override
    public void onHeadersRead(
        ChannelHandlerContext handler,
        int stream,
        Http2Headers headers,
        int dependency,
        short weight,
        boolean exclusive,
        int padding,
        boolean ends)
        throws Http2Exception {
      if (headers.method() != null) {
        headers.method(of(headers.method().toString()));
      }
      super.onHeadersRead(handler, stream, headers, dependency, weight, exclusive, padding, ends);
    }
  }
}
