package io.vertxraft.grpc;

import static io.vertxraft.peer.impl.TestNode.HOST;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.grpc.common.GrpcStatus;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.StreamKind;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statuses that the gRPC specification requires for unreadable messages, on both services. */
class GrpcStatusTest {
  private static final int CLIENT_BYTES_MAX = 100_000;

  private final Vertx vertx = Vertx.vertx();
  private final ServingMember n1 =
      new ServingMember(
          vertx,
          ServingMember.serving().setMessageBytesMax(CLIENT_BYTES_MAX),
          address("n1"),
          address("n2"));
  private final HttpClient http =
      vertx.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false));

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  private static Buffer frame(int compressedFlag, int length) {
    return Buffer.buffer().appendByte((byte) compressedFlag).appendInt(length);
  }

  /**
   * Sends bytes to each method; a caller that expects an error keeps its side of the stream open.
   */
  private void assertEnds(String encoding, Buffer body, GrpcStatus status, String message) {
    assertEnds(ClientMethod.CLIENT.fullMethodName(), encoding, body, status, message);
    for (StreamKind kind : StreamKind.values()) {
      assertEnds(PeerMethod.client(kind).fullMethodName(), encoding, body, status, message);
    }
  }

  private void assertEnds(
      String method, String encoding, Buffer body, GrpcStatus status, String message) {
    HttpClientRequest request =
        get(http.request(HttpMethod.POST, n1.address.port(), HOST, "/" + method));
    request.putHeader("content-type", "application/grpc").setChunked(true);
    RawCaller.metadata("c", "n2", "n1").forEach(request::putHeader);
    if (encoding != null) {
      request.putHeader("grpc-encoding", encoding);
    }
    var ended =
        request
            .response()
            .compose(
                response ->
                    response
                        .end()
                        .map(
                            v ->
                                MultiMap.caseInsensitiveMultiMap()
                                    .addAll(response.headers())
                                    .addAll(response.trailers())));
    request.exceptionHandler(closedAtTheEnd -> {}).write(body);
    if (status == GrpcStatus.OK) {
      request.end();
    }
    MultiMap metadata = get(ended);

    assertThat(metadata.get("grpc-status")).as(method).isEqualTo(Integer.toString(status.code));
    assertThat(metadata.getAll("grpc-accept-encoding")).containsExactly("identity");
    assertThat(metadata.get("grpc-encoding")).isIn(null, "identity");
    if (message != null) {
      assertThat(URLDecoder.decode(metadata.get("grpc-message"), StandardCharsets.UTF_8))
          .contains(message);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "gzip, UNIMPLEMENTED, only identity is",
    "snappy, UNIMPLEMENTED, snappy",
    "identity, INTERNAL, compressed flag",
    ", INTERNAL, compressed flag"
  })
  void aCompressedMessageEndsTheStream(String encoding, GrpcStatus status, String message) {
    Buffer compressed = frame(1, 1).appendByte((byte) 42);
    assertEnds(encoding, compressed.copy().appendBuffer(compressed), status, message);

    assertThat(n1.transport.stats().droppedMalformed()).isEqualTo(1 + StreamKind.values().length);
  }

  @Test
  void anUncompressedMessageIsAcceptedWhateverEncodingTheStreamNames() {
    assertEnds("gzip", frame(0, 0), GrpcStatus.OK, null);
  }

  @Test
  void anOversizedMessageEndsTheStreamAsSoonAsItsLengthIsKnown() {
    Buffer start = frame(0, Handshake.PEER_MESSAGE_BYTES_MAX + 1).appendByte((byte) 42);

    assertEnds(null, start, GrpcStatus.RESOURCE_EXHAUSTED, "a message is larger than");
  }
}
