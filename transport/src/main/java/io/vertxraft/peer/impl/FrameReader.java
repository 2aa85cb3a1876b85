package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.MultiMap;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.HostEndpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decodes the frames of one direction of a stream and delivers each message to its group. A message
 * for a group that is not joined here goes to the host. Without a host it is dropped, counted and
 * logged with a rate limit, as is a malformed message, and the stream continues. Confined to the
 * connection's context.
 */
public final class FrameReader {
  /** Codecs are cheap, so the cache is simply emptied when it is full. */
  private static final int CODECS_MAX = 256;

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

    /** Runs the delivery of a message of this size: at once, or later and in order. */
    default void schedule(long bytes, Runnable delivery) {
      delivery.run();
    }

    /** Inspects a well-formed message, and returns whether its group is to receive it. */
    boolean admits(JoinedGroup group, Origin origin, Message message);

    /**
     * Notes a message for the host, and returns whether the host is to receive it.
     *
     * @param fromHost whether a host has sent it, rather than a group that is not joined here
     */
    default boolean admitsToHost(boolean fromHost) {
      return true;
    }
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

  /** Reads a message between hosts. */
  public void readHostPayload(byte[] payload) {
    if (kind == StreamKind.SNAPSHOT) {
      foreign("a host message on the wrong stream");
    } else if (kind == StreamKind.CONTROL && payload.length > HostEndpoint.PAYLOAD_BYTES_MAX) {
      malformed(new ProtocolException(format("host message of %d bytes", payload.length)));
    } else {
      source.schedule(payload.length, () -> deliverToHost(payload));
    }
  }

  private void deliverToHost(byte[] payload) {
    JoinedHost host = groups.host();
    if (source.admitsToHost(true) && host != null) {
      host.deliver(peerId, kind, payload);
    } else {
      counters.droppedForeign.increment();
    }
  }

  private void read(Envelope envelope) {
    if (envelope.hasHostPayload()) {
      readHostPayload(envelope.getHostPayload().toByteArray());
      return;
    }
    read(
        envelope.getGroupId(),
        entries -> MessageCodec.decode(envelope, entries),
        () -> MessageCodec.origin(envelope));
  }

  /** Reads a message, which is decoded only if its group or a host is joined here. */
  public void read(String groupId, Decoder decoder) {
    read(groupId, decoder, () -> Origin.NONE);
  }

  /**
   * Reads a message together with its origin.
   *
   * @param origin supplies the sender's identities; called after the message has been decoded
   */
  public void read(String groupId, Decoder decoder, Supplier<Origin> origin) {
    JoinedGroup group = groups.get(groupId);
    try {
      if (group == null) {
        readUnknown(groupId, decoder, origin);
        return;
      }
      Message message = decoder.decode(codec(groupId));
      Origin sender = origin.get();
      if (belongsHere(message)) {
        long bytes = MessageSizes.bytesMax(message);
        source.schedule(bytes, () -> deliver(group, sender, message, bytes));
      }
    } catch (ProtocolException e) {
      malformed(e);
    }
  }

  private void deliver(JoinedGroup group, Origin sender, Message message, long bytes) {
    if (source.admits(group, sender, message)) {
      group.deliver(peerId, sender, message, bytes, groups.sharesHandoffs(kind));
    }
  }

  private void readUnknown(String groupId, Decoder decoder, Supplier<Origin> origin) {
    JoinedHost host = groups.host();
    if (host == null && !groups.hasLeft(groupId)) {
      foreign("for a group that is not joined here");
      return;
    }
    if (host == null) {
      counters.droppedForeign.increment();
      return;
    }
    if (!Handshake.isId(groupId)) {
      throw new ProtocolException("its group id is not valid");
    }
    Message message = decoder.decode(new EntryCodec(groupId));
    Origin sender = origin.get();
    if (belongsHere(message)) {
      source.schedule(
          MessageSizes.bytesMax(message),
          () -> {
            if (source.admitsToHost(false)) {
              host.unknownGroup(peerId, groupId, sender, message);
            }
          });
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

  /** Returns whether a message arrived on the right stream and direction; else counts it. */
  private boolean belongsHere(Message message) {
    if (StreamKind.of(message) != kind || StreamKind.isReply(message) != replies) {
      foreign(format("of type %s on the wrong stream", message.getClass().getSimpleName()));
      return false;
    }
    return true;
  }

  private EntryCodec codec(String groupId) {
    if (codecs.size() > CODECS_MAX) {
      codecs.clear();
    }
    return codecs.computeIfAbsent(groupId, EntryCodec::new);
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
