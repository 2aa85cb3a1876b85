package io.vertxraft.runtime.host.liveness;

import io.vertx.core.Future;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.link.HostCalls;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ListingMessages.Followed;
import io.vertxraft.runtime.host.wire.ListingMessages.NotLed;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Detects lost wake-ups: a leader may step down or stop while its node lives, and so may a
 * follower. Each ping carries a hash of the groups that its sender leads and its receiver
 * replicates, which the receiver compares with the groups in which it follows the sender. After a
 * lasting difference, the hosts compare the lists and wake the groups that differ. Confined to the
 * host's context.
 */
public final class LeaderDigests {
  private static final int PAGE_KEYS = 2_048;

  /**
   * The differing groups stay awake, so an unchanged difference is rarely worth comparing again.
   */
  private static final int REPEAT_TIMEOUTS = 10;

  /** A set of groups, each identified by the hash of its id, identity and term. */
  private static final class Digest {
    private final NavigableMap<Long, ReplicaSupervision> groups = new TreeMap<>();
    private long hash;

    void set(long key, ReplicaSupervision replica, boolean isMember) {
      if (isMember ? groups.put(key, replica) == null : groups.remove(key, replica)) {
        hash ^= key;
      }
    }
  }

  /** The groups that this host shares with one peer. */
  private static final class Shared {
    private final Digest led = new Digest();
    private final Digest followed = new Digest();
    private boolean differs;
    private long differsSince;

    /** The difference between the hashes at the last completed comparison; 0 if there was none. */
    private long compared;
  }

  private final String self;
  private final HostCalls calls;
  private final long timeoutNanos;
  private final Map<String, Shared> peers = new TreeMap<>();
  private int leaders;

  LeaderDigests(String self, HostCalls calls, long timeoutNanos) {
    this.self = self;
    this.calls = calls;
    this.timeoutNanos = timeoutNanos;
  }

  /** Returns the number of groups that this node leads. */
  int leaders() {
    return leaders;
  }

  /** Returns the hash for a ping to a peer. */
  long ledHash(String peer) {
    return with(peer).led.hash;
  }

  private Shared with(String peer) {
    return peers.computeIfAbsent(peer, id -> new Shared());
  }

  void viewChanged(ReplicaSupervision replica, ReplicaView before, ReplicaView view) {
    boolean isSame =
        before.term() == view.term()
            && before.identity() == view.identity()
            && before.configuration() == view.configuration()
            && Objects.equals(before.leaderId(), view.leaderId());
    if (!isSame) {
      enter(replica, before, false);
      enter(replica, view, true);
    }
  }

  private void enter(ReplicaSupervision replica, ReplicaView view, boolean isMember) {
    long key = key(replica.groupId(), view);
    if (view.leads()) {
      if (!replica.groupId().equals(Roster.REGISTRY)) {
        leaders += isMember ? 1 : -1;
      }
      for (MembershipEntry.Member member : view.configuration().members()) {
        if (!member.id().equals(self)) {
          with(member.id()).led.set(key, replica, isMember);
        }
      }
    } else if (view.leaderId() != null) {
      with(view.leaderId()).followed.set(key, replica, isMember);
    }
  }

  /** Is part of the protocol between hosts, so it must not change. */
  static long key(String groupId, ReplicaView view) {
    long key = mix(mix(view.identity()) + view.term());
    for (int i = 0; i < groupId.length(); i++) {
      key = mix(key + groupId.charAt(i));
    }
    return key;
  }

  private static long mix(long value) {
    long spread = (value ^ (value >>> 31)) * 0x9E3779B97F4A7C15L;
    return spread ^ (spread >>> 29);
  }

  /**
   * Compares the hash in a live peer's ping.
   *
   * @param isPartial whether this host is opening or closing its replicas. The missing ones are
   *     then no reason to wake their leaders
   */
  void pinged(String peer, long ledHash, boolean isPartial, long now) {
    Shared shared = with(peer);
    long difference = ledHash ^ shared.followed.hash;
    if (difference == 0) {
      shared.differs = false;
      shared.compared = 0;
    } else if (!shared.differs) {
      shared.differs = true;
      shared.differsSince = now;
    } else if (now - shared.differsSince
        >= (isPartial || difference == shared.compared ? REPEAT_TIMEOUTS : 1) * timeoutNanos) {
      shared.differsSince = now;
      sendList(peer, shared.followed, isPartial)
          .onSuccess(done -> shared.compared = isPartial ? 0 : difference);
    }
  }

  /** Forgets the last comparison, because groups may quiesce while a peer is down. */
  void peerChanged(String peer) {
    with(peer).compared = 0;
  }

  private Future<?> sendList(String peer, Digest followed, boolean isPartial) {
    List<Long> keys = List.copyOf(followed.groups.keySet());
    List<Future<?>> pages = new ArrayList<>();
    for (int from = 0; from == 0 || from < keys.size(); from += PAGE_KEYS) {
      int to = Math.min(keys.size(), from + PAGE_KEYS);
      Followed page =
          new Followed(
              from == 0 ? Long.MIN_VALUE : keys.get(from),
              to == keys.size() ? Long.MAX_VALUE : keys.get(to) - 1,
              isPartial,
              keys.subList(from, to));
      pages.add(
          calls
              .call(peer, HostProtocol.COMPARE_LEADERS, page)
              .onSuccess(reply -> reply.keys().forEach(key -> wake(followed.groups.get(key)))));
    }
    return Future.all(pages);
  }

  /**
   * Wakes the leaders that the peer does not follow, and returns the keys that are not led here.
   */
  public Future<NotLed> compare(String peer, Followed page) {
    Set<Long> followed = new LinkedHashSet<>(page.keys());
    with(peer)
        .led
        .groups
        .subMap(page.first(), true, page.last(), true)
        .forEach(
            (key, replica) -> {
              if (!followed.remove(key) && !page.isPartial()) {
                wake(replica);
              }
            });
    return Future.succeededFuture(new NotLed(List.copyOf(followed)));
  }

  private static void wake(ReplicaSupervision replica) {
    if (replica != null) {
      replica.mismatched();
    }
  }
}
