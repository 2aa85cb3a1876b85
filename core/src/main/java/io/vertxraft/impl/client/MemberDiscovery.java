package io.vertxraft.impl.client;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a channel's member list current by long polling. Periodic polls would not do: all members
 * can be replaced and stopped between two of them. Confined to the client's context.
 */
final class MemberDiscovery {
  private static final Logger LOGGER = Logs.of(MemberDiscovery.class);

  /** A member holds a poll for half of this. */
  private static final long POLL_TIMEOUT_MS = 5_000;

  private static final long INTERVAL_MIN_MS = 50;
  private static final long INTERVAL_MAX_MS = 1_000;
  private static final long REFRESH_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final RaftScheduler scheduler;
  private final ClientChannel channel;
  private final LongSupplier pinnedGroup;

  /** The identity of the group whose list the channel has; 0 if it is not known. */
  private long listGroup;

  private long versionMin;

  /** The shortest time from one poll to the next; grows while polls bring nothing new. */
  private long intervalMs = INTERVAL_MIN_MS;

  private RaftScheduler.Timer timer;
  private long polledAtNanos;
  private boolean stopped;

  /**
   * Creates a discovery that has not started.
   *
   * @param pinnedGroup the identity of the group that has served the client, or 0 before any has
   */
  MemberDiscovery(RaftScheduler scheduler, ClientChannel channel, LongSupplier pinnedGroup) {
    this.scheduler = scheduler;
    this.channel = channel;
    this.pinnedGroup = pinnedGroup;
    this.polledAtNanos = scheduler.nanoTime();
  }

  /** Polls until {@link #stop()}. */
  void poll() {
    if (stopped) {
      return;
    }
    long pinned = pinnedGroup.getAsLong();
    long wanted = pinned == 0 || pinned == listGroup ? versionMin : 0;
    long sentAt = scheduler.nanoTime();
    polledAtNanos = sentAt;
    channel
        .send(null, ClientRequest.members(wanted, POLL_TIMEOUT_MS).ofGroup(pinned), POLL_TIMEOUT_MS)
        .onComplete(done -> answered(done.result(), sentAt));
  }

  /**
   * Asks for the list at once, because a member could not serve a request and may have been
   * removed. The pending poll may be lost, and a session can expire before that poll times out.
   */
  void refresh() {
    if (stopped || scheduler.nanoTime() - polledAtNanos < REFRESH_GAP_NANOS) {
      return;
    }
    polledAtNanos = scheduler.nanoTime();
    ClientRequest request = ClientRequest.members(0, INTERVAL_MAX_MS);
    channel
        .send(null, request.ofGroup(pinnedGroup.getAsLong()), INTERVAL_MAX_MS)
        .onSuccess(this::accept);
  }

  private void answered(ClientReply reply, long sentAt) {
    if (stopped) {
      return;
    }
    long elapsedNanos = scheduler.nanoTime() - sentAt;
    boolean isUpdated = reply != null && accept(reply);
    if (isUpdated || elapsedNanos >= TimeUnit.MILLISECONDS.toNanos(INTERVAL_MAX_MS)) {
      intervalMs = INTERVAL_MIN_MS;
      scheduler.execute(this::poll);
    } else {
      long pauseMs = intervalMs / 2 + scheduler.random(intervalMs / 2 + 1);
      intervalMs = Math.min(2 * intervalMs, INTERVAL_MAX_MS);
      timer = scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(pauseMs), this::poll);
    }
  }

  /** Passes a list to the channel, unless it is missing, malformed, stale or from another group. */
  private boolean accept(ClientReply reply) {
    if (stopped || reply.outcome() != ClientReply.Outcome.OK || reply.body().length() == 0) {
      return false;
    }
    long pinned = pinnedGroup.getAsLong();
    long expected = pinned == 0 ? listGroup : pinned;
    if (expected != 0 && reply.group() != expected) {
      return false;
    }
    MemberList list;
    try {
      list = MemberList.decode(reply.body());
    } catch (IllegalArgumentException e) {
      LOGGER.log(Logger.Level.DEBUG, "ignoring a malformed member list", e);
      return false;
    }
    if (reply.group() == listGroup && list.version() < versionMin) {
      return false;
    }
    listGroup = reply.group();
    versionMin = list.version() + 1;
    channel.updateMembers(listGroup, list.addresses());
    return true;
  }

  void stop() {
    stopped = true;
    if (timer != null) {
      timer.cancel();
    }
  }
}
