package io.vertxraft.cluster.impl.bus;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.client.ClientListener;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The event bus address and the consumers of this node. It sends changes to the group in order and
 * in batches, and everything again in each new session. Confined to the client's context.
 */
public final class OwnRegistrations implements ClientListener {
  private static final System.Logger LOG = Logs.of(OwnRegistrations.class);
  private static final long RETRY_MS = 5_000;

  private record Change(boolean adds, String address, RegistrationInfo info, Promise<Void> done) {}

  private final CoordinationClient client;
  private final RaftScheduler scheduler;
  private final Consumer<String> changed;

  /** The id of each consumer's deployment, or null, by address. */
  private final Map<String, Map<RegistrationInfo, String>> consumers = new HashMap<>();

  /** The consumers that other nodes no longer see. They still receive what is on its way. */
  private final Set<RegistrationInfo> withdrawn = new HashSet<>();

  private final Map<RegistrationInfo, Promise<Void>> removals = new HashMap<>();
  private List<Change> unsent = new ArrayList<>();
  private Set<String> unreported = new LinkedHashSet<>();
  private Promise<Void> reported;
  private Bytes nodeInfo;
  private Throwable closed;

  /** Completes when the current session, or the next if there is none, has everything. */
  private Promise<Void> restored = Promise.promise();

  /** Creates an empty set; {@code changed} receives each address whose consumers have changed. */
  public OwnRegistrations(
      CoordinationClient client, RaftScheduler scheduler, Consumer<String> changed) {
    this.client = client;
    this.scheduler = scheduler;
    this.changed = changed;
  }

  /** Returns this node's consumers of an address, including the local ones. */
  public Set<RegistrationInfo> at(String address) {
    return consumers.getOrDefault(address, Map.of()).keySet();
  }

  /** Publishes where this node's event bus listens. */
  public Future<Void> setInfo(Bytes info) {
    nodeInfo = info;
    return submit(new Op.NodeInfo(info));
  }

  /** Adds a consumer. Completes when the group has it, however long that takes. */
  public Future<Void> add(String address, RegistrationInfo info, String deployment) {
    if (closed != null) {
      return Future.failedFuture(closed);
    }
    if (!info.localOnly()) {
      // Checked here, so that one bad address does not fail its whole batch.
      Protocol.checkName("address", address);
    }
    consumers.computeIfAbsent(address, same -> new LinkedHashMap<>(2)).put(info, deployment);
    Future<Void> seenHere = report(address);
    return info.localOnly() ? seenHere : enqueue(true, address, info).future();
  }

  /**
   * Removes a consumer. Succeeds when the group has done so, but a singleton or an undeployment
   * does not wait for that: verticles must be able to stop without a quorum. The removal is still
   * sent then.
   */
  public Future<Void> remove(String address, RegistrationInfo info, boolean isUndeploying) {
    if (!forget(address, info) || closed != null) {
      return Future.succeededFuture();
    }
    Future<Void> seenHere = report(address);
    Promise<Void> awaited = removals.remove(info);
    if (awaited != null) {
      seenHere.onComplete(awaited);
    }
    if (info.localOnly() || withdrawn.remove(info)) {
      return seenHere;
    }
    return client
        .unlessStopping(enqueue(false, address, info).future(), isUndeploying)
        .compose(done -> seenHere);
  }

  /** Returns the addresses of this node's consumers. */
  List<String> addresses() {
    return List.copyOf(consumers.keySet());
  }

  /** Returns whether other nodes see a consumer of an address on this one. */
  boolean isPublished(String address) {
    return at(address).stream().anyMatch(this::isVisible);
  }

  private boolean isVisible(RegistrationInfo info) {
    return !info.localOnly() && !withdrawn.contains(info);
  }

  /**
   * Hides the consumers of an address from the other nodes, and keeps them for this one.
   *
   * @param ofDeployment selects them by the id of their deployment, which may be null
   * @return the group's answer for each consumer
   */
  List<Future<Void>> withdraw(String address, Predicate<String> ofDeployment) {
    List<Future<Void>> answers = new ArrayList<>();
    for (RegistrationInfo info : select(address, ofDeployment)) {
      if (withdrawn.add(info)) {
        answers.add(enqueue(false, address, info).future());
      }
    }
    return answers;
  }

  /** Completes when a consumer has been removed, and the event bus of this node knows it. */
  Future<Void> removed(RegistrationInfo info) {
    return removals.computeIfAbsent(info, first -> Promise.promise()).future();
  }

  /** Returns the consumers of an address that are not local, by the id of their deployment. */
  List<RegistrationInfo> select(String address, Predicate<String> ofDeployment) {
    Map<RegistrationInfo, String> all = consumers.getOrDefault(address, Map.of());
    return all.keySet().stream()
        .filter(info -> closed == null && !info.localOnly() && info.seq() != AddressCache.MOVING)
        .filter(info -> ofDeployment.test(all.get(info)))
        .toList();
  }

  private boolean forget(String address, RegistrationInfo info) {
    Map<RegistrationInfo, String> all = consumers.get(address);
    if (all == null || !all.keySet().remove(info)) {
      return false;
    }
    if (all.isEmpty()) {
      consumers.remove(address);
    }
    return true;
  }

  /**
   * Reports each address once for a burst of changes, because an update lists all its consumers.
   */
  private Future<Void> report(String address) {
    if (unreported.isEmpty()) {
      Promise<Void> done = Promise.promise();
      reported = done;
      scheduler.execute(
          () -> {
            Set<String> addresses = unreported;
            unreported = new LinkedHashSet<>();
            try {
              addresses.forEach(changed);
            } finally {
              done.complete();
            }
          });
    }
    unreported.add(address);
    return reported.future();
  }

  private Promise<Void> enqueue(boolean adds, String address, RegistrationInfo info) {
    if (unsent.isEmpty()) {
      scheduler.execute(this::flush);
    }
    Change change = new Change(adds, address, info, Promise.promise());
    unsent.add(change);
    return change.done;
  }

  /** Sends each run of additions or removals as one operation. */
  private void flush() {
    List<Change> changes = unsent;
    unsent = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= changes.size(); end++) {
      if (end == changes.size()
          || end - start == Protocol.REGISTRATIONS_MAX
          || changes.get(end).adds != changes.get(start).adds) {
        send(List.copyOf(changes.subList(start, end)));
        start = end;
      }
    }
  }

  private void send(List<Change> batch) {
    boolean adds = batch.get(0).adds;
    List<Registration> list =
        batch.stream().map(each -> new Registration(each.address, each.info.seq())).toList();
    submit(adds ? new Op.Register(list) : new Op.Unregister(list))
        .onComplete(
            done -> {
              for (Change change : batch) {
                if (adds && done.failed()) {
                  forget(change.address, change.info);
                  report(change.address);
                  change.done.fail(done.cause());
                } else {
                  change.done.tryComplete();
                }
              }
            });
  }

  /** Submits an operation; if its session ends first, the next session's restore has its effect. */
  private Future<Void> submit(Op op) {
    if (client.sessionId() == 0) {
      return restored.future();
    }
    return client
        .submit(op)
        .<Void>mapEmpty()
        .recover(cause -> isSessionLost(cause) ? restored.future() : Future.failedFuture(cause));
  }

  private static boolean isSessionLost(Throwable cause) {
    return cause instanceof CoordinationException failure
        && failure.reason() == Reason.SESSION_LOST;
  }

  @Override
  public void sessionStarted() {
    restore(client.sessionId());
  }

  private void restore(long sessionId) {
    if (closed != null || sessionId != client.sessionId()) {
      return;
    }
    List<Future<Reply>> replies = new ArrayList<>();
    if (nodeInfo != null) {
      replies.add(client.submit(new Op.NodeInfo(nodeInfo)));
    }
    List<Registration> all = new ArrayList<>();
    consumers.forEach(
        (address, infos) ->
            infos.keySet().stream()
                .filter(this::isVisible)
                .forEach(info -> all.add(new Registration(address, info.seq()))));
    for (int start = 0; start < all.size(); start += Protocol.REGISTRATIONS_MAX) {
      int end = Math.min(all.size(), start + Protocol.REGISTRATIONS_MAX);
      replies.add(client.submit(new Op.Register(all.subList(start, end))));
    }
    Future.all(replies)
        .onComplete(done -> restored.tryComplete(), cause -> restoreFailed(sessionId, cause));
  }

  private void restoreFailed(long sessionId, Throwable cause) {
    if (closed == null && !isSessionLost(cause)) {
      LOG.log(
          System.Logger.Level.ERROR,
          "the event bus consumers of this node cannot be registered again; retrying: "
              + cause.getMessage());
      client.after(RETRY_MS, () -> restore(sessionId));
    }
  }

  @Override
  public void sessionLost() {
    if (closed == null && restored.future().isComplete()) {
      restored = Promise.promise();
    }
  }

  /** Refuses further consumers, and fails those that the group does not acknowledge any more. */
  public void close(Throwable why) {
    closed = why;
    restored.tryFail(why);
    restored = Promise.promise();
    restored.fail(why);
  }
}
