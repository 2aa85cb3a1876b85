package io.vertxraft.peer;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.MultiMap;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decodes the frames of one direction of a stream and delivers each message to its group. A
 * malformed message, or one for a group that is not joined here, is dropped, counted and logged
 * with a rate limit, and the stream continues. Confined to the connection's context.
 */
public final class FrameReader {
  private final GroupRegistry groups;
  private final TransportCounters counters;
  private final RateLimitedLog log;
  private final String peerId;
  private final StreamKind kind;
  private final boolean replies;
  private final Map<String, EntryCodec> codecs = new HashMap<>();
  private final Source source;
  private long framesRead;

  /** The stream that a reader belongs to. */
  interface Source {
    /** Receives the handshake response of the listener; called on the dialing side only. */
    default void answered(MultiMap handshake) {}

    /** Inspects a well-formed message, and returns whether its group is to receive it. */
    boolean admits(JoinedGroup group, Origin origin, Message message);
  }

  /**
   * Creates a reader.
   *
   * @param peerId the verified sender of all frames
   * @param replies whether this is the response side of the stream
   */
  FrameReader(
      TransportParts parts, String peerId, StreamKind kind, boolean replies, Source source) {
    this.source = source;
    this.groups = parts.groups();
    this.counters = parts.counters();
    this.log = parts.log();
    this.peerId = peerId;
    this.kind = kind;
    this.replies = replies;
  }

  /** Takes the handshake response of a verified listener, before its first frame. */
  public void answered(MultiMap handshake) {
    source.answered(handshake);
  }

  /** Returns the number of frames received so far. */
  long framesRead() {
    return framesRead;
  }

  /** Reads a frame of envelopes. */
  public void readFrame(byte[] bytes) {
    countFrame();
    try {
      EnvelopeParser.parseFrame(bytes, this::read);
    } catch (ProtocolException e) {
      malformed(e);
    }
  }

  /**
   * Reads one envelope.
   *
   * @throws ProtocolException if the bytes are malformed
   */
  public void readEnvelope(byte[] bytes) {
    read(EnvelopeParser.parseEnvelope(bytes));
  }

  private void read(Envelope envelope) {
    read(
        envelope.getGroupId(),
        entries -> MessageCodec.decode(envelope, entries),
        () -> MessageCodec.origin(envelope));
  }

  /** Reads a message, which is decoded only if its group is joined here. */
  public void read(String groupId, Decoder decoder) {
    read(groupId, decoder, () -> Origin.NONE);
  }

  /**
   * Reads a message together with its origin.
   *
   * @param origin supplies the sender's identities; called after the message has been decoded
   */
  public void read(String groupId, Decoder decoder, Supplier<Origin> origin) {
    JoinedGroup group = group(groupId);
    if (group != null) {
      try {
        Message message = decoder.decode(codec(group));
        deliver(group, origin.get(), message);
      } catch (ProtocolException e) {
        malformed(e);
      }
    }
  }

  /** Decodes a received message. */
  @FunctionalInterface
  public interface Decoder {
    /**
     * Returns the message.
     *
     * @param entries verifies the entries of the message's group
     * @throws ProtocolException if it is malformed
     */
    Message decode(EntryCodec entries);
  }

  /** Counts a received frame. */
  public void countFrame() {
    framesRead++;
  }

  /**
   * Returns the group that a message is for.
   *
   * @return null if the message is dropped, which has been counted
   */
  private JoinedGroup group(String groupId) {
    JoinedGroup group = groups.get(groupId);
    if (group == null && groups.hasLeft(groupId)) {
      counters.droppedForeign.increment();
      return null;
    }
    if (group == null) {
      foreign("for a group that is not joined here");
      return null;
    }
    return group;
  }

  /** Delivers a message to its group, if it arrived on the right stream and direction. */
  private void deliver(JoinedGroup group, Origin origin, Message message) {
    if (StreamKind.of(message) != kind || StreamKind.isReply(message) != replies) {
      foreign(format("of type %s on the wrong stream", message.getClass().getSimpleName()));
      return;
    }
    if (source.admits(group, origin, message)) {
      group.deliver(peerId, origin, message, MessageCodec.bytesMax(message));
    }
  }

  private EntryCodec codec(JoinedGroup group) {
    return codecs.computeIfAbsent(group.identity().groupId(), EntryCodec::new);
  }

  /** Counts and logs a frame that was skipped because it exceeded the size limit. */
  public void tooLarge() {
    counters.droppedTooLarge.increment();
    log.warn(
        "size from " + peerId,
        () ->
            format(
                    "a frame from '%s' on %s is larger than messageBytesMax and dropped: use the same value",
                    peerId, kind)
                + " on all members");
  }

  /** Counts and logs a malformed frame that was skipped. */
  public void malformed(ProtocolException e) {
    counters.droppedMalformed.increment();
    log.warn(
        "malformed from " + peerId,
        () -> format("a message from '%s' on %s is dropped: %s", peerId, kind, e.getMessage()));
  }

  private void foreign(String what) {
    counters.droppedForeign.increment();
    log.warn(
        "foreign from " + peerId,
        () -> format("a message from '%s' on %s is dropped: it is %s", peerId, kind, what));
  }
}
