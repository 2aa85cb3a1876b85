package io.vertxraft.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.ClientParsers;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.options.OutsideOptions;
import io.vertxraft.impl.tls.DenyEntries;
import io.vertxraft.peer.impl.CodecNoiseTest;
import io.vertxraft.peer.impl.GoldenMessages;
import io.vertxraft.peer.impl.ReceivingGroup;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.runtime.apply.SessionTable;
import io.vertxraft.runtime.command.CommandBodies;
import io.vertxraft.socket.SocketParsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The parsers of the core and the transports. Each accepts its input or refuses it with its
 * documented exception. Options are only read and validated: nothing is resolved or opened.
 *
 * <p>The first byte of a recorded input is an ordinal of this type, so add constants at the end.
 */
enum Parser {
  SOCKET,
  UPGRADE,
  PEER_FRAME,
  CLIENT_MESSAGE,
  MEMBERSHIP,
  ENVELOPE,
  SESSION_TABLE,
  JSON_OPTIONS,
  CONFIG_FILE,
  DENY_LIST;

  private static final List<String> FLAGS = List.of("--members", "--data", "--election-timeout-ms");

  /**
   * Parses the input, and returns whether it is refused.
   *
   * @param directory for a temporary file
   */
  boolean refuses(byte[] bytes, Path directory) {
    return switch (this) {
      case SOCKET -> SocketParsers.connection(bytes, 0);
      case UPGRADE -> SocketParsers.upgrade(bytes);
      case PEER_FRAME -> peerFrame(bytes);
      case CLIENT_MESSAGE -> ClientParsers.callAndAnswer(bytes);
      case MEMBERSHIP -> fails(CorruptEntryException.class, () -> membership(bytes));
      case ENVELOPE -> fails(CorruptEntryException.class, () -> envelope(bytes));
      case SESSION_TABLE -> isIllegal(() -> sessionTable(bytes));
      case JSON_OPTIONS -> jsonOptions(bytes);
      case CONFIG_FILE -> isIllegal(() -> configFile(bytes, directory.resolve("options.conf")));
      case DENY_LIST ->
          isIllegal(() -> DenyEntries.parse(new String(bytes, StandardCharsets.UTF_8)));
    };
  }

  private static boolean isIllegal(Runnable parse) {
    return fails(IllegalArgumentException.class, parse);
  }

  /**
   * A subclass, such as {@link NumberFormatException}, has escaped without an explanation, unless
   * it reports a later format.
   */
  private static boolean fails(Class<? extends RuntimeException> refusal, Runnable parse) {
    try {
      parse.run();
      return false;
    } catch (RuntimeException e) {
      boolean isLaterFormat = refusal.isInstance(e) && e instanceof UnknownFormatException;
      if (!(refusal.equals(e.getClass()) || isLaterFormat) || e.getMessage() == null) {
        throw e;
      }
      return true;
    }
  }

  private static boolean peerFrame(byte[] bytes) {
    ReceivingGroup group = new ReceivingGroup(GoldenMessages.GROUP);
    group.reader(GoldenMessages.ALL.get(bytes.length % GoldenMessages.ALL.size())).readFrame(bytes);
    group.received.forEach(CodecNoiseTest::assertWithinBounds);
    return group.received.isEmpty();
  }

  private static void membership(byte[] bytes) {
    MembershipEntry entry = MembershipCodec.decode(ByteBuffer.wrap(bytes));
    assertThat(MembershipCodec.decode(ByteBuffer.wrap(MembershipCodec.encode(entry))).members())
        .isEqualTo(entry.members());
  }

  private static void envelope(byte[] bytes) {
    Envelope envelope = Envelope.ofPayload(bytes);
    CommandBodies.check(envelope);
    for (CommandBodies.Part part : CommandBodies.commandsOf(envelope)) {
      assertThat(part.from() + part.length()).isBetween(part.from(), part.bytes().length);
    }
  }

  private static void sessionTable(byte[] bytes) {
    SessionTable table = SessionTable.decode(Buffer.buffer(bytes));
    assertThat(SessionTable.decode(table.encode()).logTimeMs()).isEqualTo(table.logTimeMs());
  }

  private static boolean jsonOptions(byte[] bytes) {
    JsonObject json;
    try {
      json = new JsonObject(Buffer.buffer(bytes));
    } catch (DecodeException e) {
      return true;
    }
    boolean member = isIllegal(() -> new RaftOptions(json.copy()).validate());
    boolean transport = isIllegal(() -> new GrpcTransportOptions(json.copy()).validate());
    boolean client = isIllegal(() -> new GrpcClientChannelOptions(json.copy()).validate());
    return member && transport && client;
  }

  private static void configFile(byte[] bytes, Path file) {
    try {
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    OutsideOptions options =
        OutsideOptions.read("X_", Map.of(), List.of(OutsideOptions.CONFIG + "=" + file), FLAGS);
    FLAGS.forEach(flag -> options.value(flag, ","));
  }
}
