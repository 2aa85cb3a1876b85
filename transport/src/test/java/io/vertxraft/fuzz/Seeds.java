package io.vertxraft.fuzz;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.grpc.proto.Frame;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.peer.impl.GoldenMessages;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.socket.SocketParsers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/** Valid inputs of each parser, from which the fuzzer starts. */
final class Seeds {
  private static final String TLS =
      """
      {"ssl": true, "tlsOptional": "yes", "denyListPath": "d", "connect-timeout-ms": "5s",
       "members": "n1=a:1,n2=[::1]:2", "nodeId": "n1", "messageBytesMax": "16M",
       "pemKeyCertOptions": {"keyPath": "k", "certValue": "AAAA", "certPaths": ["c"]},
       "trustOptions": {"type": "jks", "value": "AAAA", "password": "p"}}""";

  private Seeds() {}

  static Stream<byte[]> of(Parser parser) throws IOException {
    return switch (parser) {
      case SOCKET -> GoldenMessages.ALL.stream().map(Seeds::connection);
      case UPGRADE -> texts("HTTP/1.1 101 Switching Protocols\r\nupgrade: vertx-raft\r\n\r\n");
      case PEER_FRAME -> GoldenMessages.ALL.stream().map(Seeds::frame);
      case CLIENT_MESSAGE ->
          Files.readAllLines(Path.of("src/test/resources/golden/client-1.txt")).stream()
              .map(line -> HexFormat.of().parseHex(line.substring(line.lastIndexOf(' ') + 1)));
      case MEMBERSHIP -> Stream.of(membership());
      case ENVELOPE ->
          Stream.of(
              payload(Envelope.openSession(new Envelope.SessionTerms(1, 2, 3))),
              compressed(8, new byte[] {0, 0, 0, 4, 1, 2, 3, 4}));
      case SESSION_TABLE -> Stream.of(sessionTable(2));
      case JSON_OPTIONS ->
          texts(TLS, memberOptions().encode(), new GrpcTransportOptions().toJson().encode());
      case CONFIG_FILE ->
          texts(
              "# c\nexport X_DATA=\"a b\" # c\nmembers = n1=a:1,\\\n n2=b:2\nelection-timeout-ms: 1s\n",
              "/* c */ {\"members\": [{\"nodeId\": \"n1\", \"host\": \"a\", \"port\": 1}], \"data\": 1.5,}");
      case DENY_LIST -> texts("name n3 # removed\nkey " + "ab".repeat(32) + "\n");
    };
  }

  private static Stream<byte[]> texts(String... texts) {
    return Stream.of(texts).map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] connection(Message message) {
    return Buffer.buffer(SocketParsers.greeting())
        .appendBytes(SocketParsers.frame(message))
        .getBytes();
  }

  private static byte[] frame(Message message) {
    return Frame.newBuilder()
        .addEnvelopes(MessageCodec.encode(GoldenMessages.GROUP, message))
        .build()
        .toByteArray();
  }

  private static byte[] membership() {
    MembershipEntry.Member n1 = MembershipEntry.Member.voter("n1", 5, "a", 1, 0);
    MembershipEntry reborn = MembershipEntry.UNKNOWN.beginningAnew(7, 8, n1);
    return MembershipCodec.encode(
        reborn.with(List.of(n1, MembershipEntry.Member.voter("n2", 6, "b", 2, 1))));
  }

  private static JsonObject memberOptions() {
    return new RaftOptions().setNodeId("n1").addMember(new Member("n1", "a", 1)).toJson();
  }

  private static byte[] payload(byte[] entry) {
    return Arrays.copyOfRange(entry, EntryCodec.HEADER_BYTES, entry.length);
  }

  /** Returns an envelope with several compressed commands. */
  static byte[] compressed(int declaredBytes, byte[] body) {
    Deflater deflater = new Deflater(Deflater.NO_COMPRESSION, true);
    deflater.setInput(body);
    deflater.finish();
    byte[] out = new byte[2 * body.length + 64];
    int bytes = deflater.deflate(out);
    deflater.end();
    return Buffer.buffer(payload(Envelope.allocate(Envelope.Kind.COMMAND, true, true, 1, 2, 1, 0)))
        .appendInt(declaredBytes)
        .appendBytes(out, 0, bytes)
        .getBytes();
  }

  /**
   * Returns a table with an application version, a session, a reply of two bytes and a skipped run.
   */
  static byte[] sessionTable(int declaredReplyBytes) {
    Buffer table = Buffer.buffer().appendByte((byte) 2).appendInt(1).appendLong(3).appendInt(2);
    table.appendLong(1_000).appendInt(10).appendLong(4_096).appendInt(1);
    table.appendLong(5).appendLong(60_000).appendLong(900).appendLong(1).appendInt(1);
    table.appendLong(1).appendLong(6).appendInt(declaredReplyBytes).appendString("ok");
    return table
        .appendByte((byte) 1)
        .appendLong(1)
        .appendInt(1)
        .appendShort((short) 0x0501)
        .getBytes();
  }
}
