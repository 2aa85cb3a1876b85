package io.vertxraft.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.spi.ClientRequest;
import java.util.function.Function;

/** Feeds bytes to the parsers of the client protocol, without a connection. */
public final class ClientParsers {
  private ClientParsers() {}

  /** Reads bytes as a call and as an answer, and returns whether both are refused. */
  public static boolean callAndAnswer(byte[] bytes) {
    boolean isNoCall = isRefused(bytes, ClientParsers::request, ClientParsers::encode);
    boolean isNoAnswer =
        isRefused(
            bytes,
            answer -> ClientCodec.reply(ClientCodec.parseAnswer(answer)),
            reply -> ClientCodec.encode(1, reply).toByteArray());
    return isNoCall && isNoAnswer;
  }

  private static ClientRequest request(byte[] bytes) {
    return ClientCodec.request(ClientCodec.parseCall(bytes));
  }

  private static byte[] encode(ClientRequest request) {
    return ClientCodec.encode("c", "g", 1, request).toByteArray();
  }

  private static <T> boolean isRefused(
      byte[] bytes, Function<byte[], T> decode, Function<T, byte[]> encode) {
    T value;
    try {
      value = decode.apply(bytes);
    } catch (ProtocolException e) {
      return true;
    }
    assertThat(decode.apply(encode.apply(value))).isEqualTo(value);
    return false;
  }
}
