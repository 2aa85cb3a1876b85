package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.peer.impl.Checked.id;
import static io.vertxraft.peer.impl.Checked.number;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.grpc.proto.ClientAnswer;
import io.vertxraft.grpc.proto.ClientCall;
import io.vertxraft.peer.impl.Checked;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Encodes and decodes client requests and replies; see {@code vertxraft_client.proto}. Stateless.
 */
final class ClientCodec {
  /** The maximum timeout of a call. */
  static final long TIMEOUT_MS_MAX = TimeUnit.DAYS.toMillis(1);

  /** The maximum length of a read consistency string. */
  static final int CONSISTENCY_CHARS_MAX = 64;

  /** Upper bound of everything in a call but its body: ids of 64 characters and numbers. */
  private static final int CALL_OVERHEAD_BYTES = 512;

  /** The kinds in the order of their numbers in {@code ClientCall.Kind}, which start at 1. */
  private static final List<ClientRequest.Kind> KINDS = List.of(ClientRequest.Kind.values());

  /** The highest kind of call that this version knows. */
  static final int KIND_MAX = KINDS.size();

  // A retained unknown field takes a hundred times its size.
  private static final Parser<ClientCall> CALLS =
      DiscardUnknownFieldsParser.wrap(ClientCall.parser());
  private static final Parser<ClientAnswer> ANSWERS =
      DiscardUnknownFieldsParser.wrap(ClientAnswer.parser());

  private ClientCodec() {}

  /** Returns the number of a kind in {@code ClientCall.Kind}. */
  static int wireNumber(ClientRequest.Kind kind) {
    return KINDS.indexOf(kind) + 1;
  }

  /** Returns a cheap upper bound of the encoded size of a request. */
  static long bytesMax(ClientRequest request) {
    return CALL_OVERHEAD_BYTES + (long) request.body().length();
  }

  static ClientCall encode(String clusterId, String groupId, long callId, ClientRequest request) {
    return encode(clusterId, groupId, false, callId, request);
  }

  static ClientCall encode(
      String clusterId, String groupId, boolean routed, long callId, ClientRequest request) {
    return ClientCall.newBuilder()
        .setRouted(routed)
        .setClusterId(clusterId)
        .setGroupId(groupId)
        .setCallId(callId)
        .setKindValue(wireNumber(request.kind()))
        .setSessionId(request.sessionId())
        .setSequence(request.sequence())
        .setAcknowledged(request.acknowledged())
        .setConsistency(request.consistency())
        .setTimeoutMs(request.timeoutMs())
        .setAfter(request.after())
        .setTerm(request.term())
        .setGroupIdentity(request.group())
        .setBody(UnsafeByteOperations.unsafeWrap(request.body().getBytes()))
        .build();
  }

  static ClientAnswer encode(long callId, ClientReply reply) {
    ClientAnswer.Builder answer =
        ClientAnswer.newBuilder()
            .setCallId(callId)
            .setOutcome(
                switch (reply.outcome()) {
                  case OK -> ClientAnswer.Outcome.OK;
                  case REJECTED -> ClientAnswer.Outcome.REJECTED;
                  case UNKNOWN -> ClientAnswer.Outcome.UNKNOWN;
                  case FAILED -> ClientAnswer.Outcome.FAILED;
                })
            .setReason(reply.reason())
            .setDetail(reply.message())
            .setTerm(reply.term())
            .setIndex(reply.index())
            .setGroupIdentity(reply.group())
            .setBody(UnsafeByteOperations.unsafeWrap(reply.body().getBytes()));
    if (reply.leaderId() != null) {
      answer.setLeaderId(reply.leaderId());
    }
    return answer.build();
  }

  /**
   * Parses a received call.
   *
   * @throws ProtocolException if the bytes are malformed
   */
  static ClientCall parseCall(byte[] bytes) {
    try {
      return CALLS.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new ProtocolException(format("call of %d bytes cannot be parsed", bytes.length), e);
    }
  }

  /**
   * Parses a received answer.
   *
   * @throws ProtocolException if the bytes are malformed
   */
  static ClientAnswer parseAnswer(byte[] bytes) {
    try {
      return ANSWERS.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new ProtocolException(format("answer of %d bytes cannot be parsed", bytes.length), e);
    }
  }

  /**
   * Returns the request in a call.
   *
   * @throws ProtocolException if its kind is unknown or a field is out of range
   */
  static ClientRequest request(ClientCall call) {
    int kind = call.getKindValue();
    if (kind < 1 || kind > KINDS.size()) {
      throw new ProtocolException(format("kind %d is not known", kind));
    }
    return new ClientRequest(
        KINDS.get(kind - 1),
        number("session_id", call.getSessionId()),
        number("sequence", call.getSequence()),
        number("acknowledged", call.getAcknowledged()),
        Checked.text("consistency", call.getConsistency(), CONSISTENCY_CHARS_MAX),
        Checked.atMost("timeout_ms", call.getTimeoutMs(), TIMEOUT_MS_MAX),
        Buffer.buffer(call.getBody().toByteArray()),
        number("after", call.getAfter()),
        number("term", call.getTerm()),
        call.getGroupIdentity());
  }

  /**
   * Returns the reply in an answer.
   *
   * @throws ProtocolException if its outcome is unknown or a field is out of range
   */
  static ClientReply reply(ClientAnswer answer) {
    ClientReply.Outcome outcome =
        switch (answer.getOutcome()) {
          case OK -> ClientReply.Outcome.OK;
          case REJECTED -> ClientReply.Outcome.REJECTED;
          case UNKNOWN -> ClientReply.Outcome.UNKNOWN;
          case FAILED -> ClientReply.Outcome.FAILED;
          case OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
              throw new ProtocolException(
                  format("outcome %d is not known", answer.getOutcomeValue()));
        };
    return new ClientReply(
        outcome,
        answer.getReason(),
        answer.getDetail(),
        answer.hasLeaderId() ? id("leader_id", answer.getLeaderId()) : null,
        number("term", answer.getTerm()),
        number("index", answer.getIndex()),
        Buffer.buffer(answer.getBody().toByteArray()),
        answer.getGroupIdentity());
  }
}
