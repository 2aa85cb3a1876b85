package io.vertxraft.socket;

import static io.vertxraft.impl.text.Text.format;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.spi.PeerAddress;
import java.nio.charset.StandardCharsets;

/**
 * The HTTP/1.1 upgrade (RFC 9110, section 7.8) by which an opener obtains a plain socket from an
 * HTTP port. Confined to the connection's context.
 */
final class HttpUpgrade {
  private static final String PROTOCOL = "vertx-raft";
  private static final String WELCOME = "HTTP/1.1 101 ";
  private static final String HEAD_END = "\r\n\r\n";
  private static final int HEAD_CHARS_MAX = 4_096;

  private final StringBuilder head = new StringBuilder();

  /** Returns whether a request asks for the upgrade. */
  static boolean isAskedBy(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_1_1
        && request.method() == HttpMethod.GET
        && PROTOCOL.equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE));
  }

  /** Encodes the upgrade request. */
  static ByteBuf request(PeerAddress peer) {
    String host = peer.host().contains(":") ? "[" + peer.host() + "]" : peer.host();
    return Unpooled.copiedBuffer(
        format(
            "GET /%s HTTP/1.1\r\nhost: %s:%d\r\nconnection: upgrade\r\nupgrade: %s\r\n\r\n",
            PROTOCOL, host, peer.port(), PROTOCOL),
        StandardCharsets.US_ASCII);
  }

  /**
   * Reads the next bytes of the response.
   *
   * @return whether the response is complete and the upgrade has succeeded
   * @throws ProtocolException as soon as the bytes show that the peer has declined
   */
  boolean answered(ByteBuf in) {
    head.append(in.readCharSequence(in.readableBytes(), StandardCharsets.ISO_8859_1));
    int known = Math.min(head.length(), WELCOME.length());
    if (!WELCOME.startsWith(head.substring(0, known)) || head.length() > HEAD_CHARS_MAX) {
      throw new ProtocolException("it declined the upgrade to a plain socket");
    }
    return head.indexOf(HEAD_END) >= 0;
  }
}
