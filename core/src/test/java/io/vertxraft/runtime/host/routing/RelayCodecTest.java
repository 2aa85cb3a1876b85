package io.vertxraft.runtime.host.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The format of relayed client requests, version 1. */
class RelayCodecTest {
  private static final RelayCodec.Call CALL =
      new RelayCodec.Call(
          9,
          10,
          11,
          "g",
          new ClientRequest(
              ClientRequest.Kind.READ, 1, 2, 3, "local", 4, Buffer.buffer("q"), 5, 6, 7));
  private static final RelayCodec.Answer ANSWER =
      new RelayCodec.Answer(
          9,
          new ClientReply(
              ClientReply.Outcome.UNKNOWN, "R", "m", "n1", 1, 2, Buffer.buffer("r"), 3));

  private static List<byte[]> golden() throws Exception {
    try (var file = RelayCodecTest.class.getResourceAsStream("/golden/relay-1.txt")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(HexFormat.of()::parseHex)
          .toList();
    }
  }

  @Test
  void messages_match_the_golden_file() throws Exception {
    assertThat(golden()).containsExactly(RelayCodec.encode(CALL), RelayCodec.encode(ANSWER));
    assertThat(golden()).map(RelayCodec::decode).containsExactly(CALL, ANSWER);
  }

  @Test
  void truncated_headers_and_other_versions_are_ignored() throws Exception {
    for (byte[] message : golden()) {
      for (int length = 0; length < message.length - 1; length++) {
        assertThat(RelayCodec.decode(Arrays.copyOf(message, length))).isNull();
      }
      message[0] = 2;
      assertThat(RelayCodec.decode(message)).isNull();
    }
  }
}
