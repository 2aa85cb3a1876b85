package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.protocol.HeartbeatReply.PROTOCOL_LEVEL;

import io.vertx.core.MultiMap;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The processes that are refused because their protocol level is too low. A handshake does not
 * state the level, so a process may show it only in a reply. The refusal then holds for all of its
 * streams, and ends with the process. Thread-safe.
 */
final class OlderPeers {
  /** The feature that the levels 2 and 3 set in each reply to the heartbeat of a current leader. */
  private static final int LEVEL_2_FEATURE = 1 << 1;

  private record Older(long speaker, int level) {}

  /** By node id. Only dialled peers reply, which bounds the size. */
  private final Map<String, Older> found = new ConcurrentHashMap<>();

  /** Records the sender of a reply that shows a low level. */
  void inspect(String peerId, PeerProcess sender, Message reply) {
    int level = highestPossibleLevel(reply);
    if (level < PROTOCOL_LEVEL) {
      found.put(peerId, new Older(sender.speaker(), level));
    }
  }

  private static int highestPossibleLevel(Message reply) {
    if (reply instanceof IntroductionReply introduction && !introduction.history().isKnown()) {
      return 2;
    }
    // Level 0 alone shows nothing: a member states none when it answers a deposed leader.
    if (reply instanceof HeartbeatReply heartbeat
        && (heartbeat.features() & LEVEL_2_FEATURE) != 0) {
      return Math.max(2, heartbeat.protocolLevel());
    }
    return PROTOCOL_LEVEL;
  }

  /** Returns why the sender of a handshake is refused, or null. */
  String refusal(String peerId, MultiMap handshake) {
    return handshake.contains(Handshake.HOST)
        ? refusal(peerId, Handshake.speaker(handshake))
        : describe(peerId, 1);
  }

  /** Returns why the process with this {@link PeerProcess#speaker()} is refused, or null. */
  String refusal(String peerId, long speaker) {
    Older older = found.get(peerId);
    return older != null && older.speaker == speaker ? describe(peerId, older.level) : null;
  }

  private static String describe(String peerId, int level) {
    return format(
        "'%s' runs a release of vertx-raft with protocol level %d or lower, but level %d is required:"
            + " upgrade it to 0.0.10 first",
        peerId, level, PROTOCOL_LEVEL);
  }
}
