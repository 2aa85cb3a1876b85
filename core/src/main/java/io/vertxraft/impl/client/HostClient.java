package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftHostClient;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.reads.GatedReads;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostChannel;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * A client of many groups over one channel. Each group in use has a {@link GroupLink}, which is
 * dropped when idle. Confined to the client's context, except where stated.
 */
public final class HostClient implements RaftHostClient, CallObservers.Source {
  /**
   * The capacity of each cache. A group that is evicted loses its session and its leader hint, so
   * one that {@linkplain GroupClient#keepingSession keeps its session} is never evicted.
   */
  static final int GROUPS_MAX = 16_384;

  static final String CLOSED = "the client is closed";

  /** Shared by all groups. Thread-safe. */
  final PendingBytes pendingBytes;

  /** See {@link GroupClient#hold}. Thread-safe. */
  final CallBudget heldCommands;

  private final RaftScheduler scheduler;
  private final SessionOptions options;
  private final HostChannel channel;
  private final Function<String, ReadGate> gates;
  private final CallObservers observers;
  private final NodeDiscovery discovery;
  private final Promise<Void> ended = Promise.promise();

  /** The links for new calls, least recently used first. Guarded by itself. */
  private final Map<String, GroupLink> links = new LinkedHashMap<>(16, 0.75f, true);

  /** The links that have calls or sessions. A stream may still use one that was evicted. */
  private final Set<GroupLink> busy = new LinkedHashSet<>();

  /** The last known leaders of groups without a link, oldest first. */
  private final Map<String, String> leaders = new LinkedHashMap<>();

  /** Rejects every call; null until the client is closed. Set under the lock of {@link #links}. */
  private volatile GroupLink closedLink;

  private boolean closing;
  private boolean disconnected;

  /**
   * Creates a client; may be called on any thread.
   *
   * @throws IllegalArgumentException if an option is invalid
   */
  public HostClient(RaftScheduler scheduler, SessionOptions options, HostChannel channel) {
    this(
        scheduler,
        options,
        channel,
        groupId -> null,
        new PendingBytes(),
        CallObservers.ofRemoteClient());
  }

  /**
   * Creates the client of a host in this process.
   *
   * @param gates returns the gate of a group's local replica, or null; thread-safe
   * @param pendingBytes shared by all clients of the host
   */
  public HostClient(
      RaftScheduler scheduler,
      SessionOptions options,
      HostChannel channel,
      Function<String, ReadGate> gates,
      PendingBytes pendingBytes,
      CallObservers observers) {
    this.observers = observers;
    this.pendingBytes = pendingBytes;
    this.gates = gates;
    this.scheduler = scheduler;
    this.options = new SessionOptions(options).validate();
    this.heldCommands = CallBudget.ofBytes(this.options, pendingBytes);
    this.channel = Objects.requireNonNull(channel, "channel");
    this.discovery = new NodeDiscovery(scheduler, channel);
    scheduler.execute(discovery::start);
  }

  @Override
  public GroupClient group(String groupId) {
    GroupIdentity.requireId("groupId", groupId);
    return new GroupClient(scheduler, this, groupId, false);
  }

  @Override
  public CallObservers callObservers() {
    return observers;
  }

  long timeoutMs() {
    return options.getApplyTimeoutMs();
  }

  int commandBytesMax(String groupId) {
    return channel.requestBytesMax(groupId);
  }

  /** See {@link GatedReads#gate}; may be called on any thread. */
  ReadGate gate(String groupId) {
    return closedLink == null ? gates.apply(groupId) : null;
  }

  /** Returns the link for a new call; may be called on any thread. */
  GroupLink link(String groupId, boolean keepsSession) {
    synchronized (links) {
      if (closedLink != null) {
        return closedLink;
      }
      GroupLink link = links.get(groupId);
      if (link == null) {
        link = new GroupLink(scheduler, options, this, groupId);
        if (links.size() >= GROUPS_MAX) {
          evictEldest();
        }
        links.put(groupId, link);
      }
      link.wasRequested = true;
      if (keepsSession) {
        link.keepsSession = true;
      }
      return link;
    }
  }

  private void evictEldest() {
    links.values().stream()
        .filter(link -> !link.keepsSession)
        .findFirst()
        .ifPresent(
            eldest -> {
              evict(eldest);
              scheduler.execute(eldest::evicted);
            });
  }

  /** Stops giving a link to new calls; may be called on any thread. */
  void evict(GroupLink link) {
    synchronized (links) {
      links.remove(link.groupId, link);
      link.isEvicted = true;
    }
  }

  /**
   * Registers a link that starts to send.
   *
   * @return the last known leader of its group, or null
   */
  String activate(GroupLink link) {
    busy.add(link);
    return leaders.remove(link.groupId);
  }

  /** Drops an idle link, unless a call has requested it since the previous attempt. */
  boolean release(GroupLink link, String leaderId) {
    synchronized (links) {
      if (link.wasRequested && !link.isEvicted) {
        link.wasRequested = false;
        return false;
      }
      links.remove(link.groupId, link);
    }
    busy.remove(link);
    if (leaderId != null) {
      leaders.put(link.groupId, leaderId);
      if (leaders.size() > GROUPS_MAX) {
        leaders.remove(leaders.keySet().iterator().next());
      }
    }
    return true;
  }

  Future<ClientReply> send(String nodeId, String groupId, ClientRequest request, long timeoutMs) {
    return channel.send(nodeId, groupId, request, timeoutMs).andThen(discovery::observe);
  }

  boolean isDisconnected() {
    return disconnected;
  }

  /** Returns the number of groups for which the client holds more than a leader hint. */
  public int groupsInUse() {
    return allLinks().size();
  }

  private Set<GroupLink> allLinks() {
    Set<GroupLink> all = new LinkedHashSet<>(busy);
    synchronized (links) {
      all.addAll(links.values());
    }
    return all;
  }

  private void rejectNewCalls() {
    synchronized (links) {
      if (closedLink == null) {
        closedLink = new GroupLink(scheduler, options, this, HostChannel.NO_GROUP);
        closedLink.client.abandon();
      }
    }
  }

  @Override
  public Future<Void> close() {
    rejectNewCalls();
    Promise<Void> done = CallerFutures.promise(scheduler);
    Executor caller = scheduler.callerContext();
    scheduler.execute(
        () -> {
          if (!closing) {
            closing = true;
            Future.join(allLinks().stream().map(link -> link.client.close()).toList())
                .onComplete(closed -> disconnect());
          }
          ended.future().onComplete(closed -> caller.execute(done::complete));
        });
    return done.future();
  }

  /** Aborts all calls immediately; may be called on any thread. */
  public Future<Void> abandon() {
    rejectNewCalls();
    scheduler.execute(this::disconnect);
    return ended.future();
  }

  private void disconnect() {
    if (disconnected) {
      return;
    }
    closing = true;
    disconnected = true;
    discovery.stop();
    allLinks().forEach(GroupLink::abandon);
    busy.clear();
    leaders.clear();
    synchronized (links) {
      links.clear();
    }
    channel.close().onComplete(ended);
  }

  /** Completes when the client is closed. */
  public Future<Void> ended() {
    return ended.future();
  }
}
