package io.vertxraft.cluster.impl.bus;

import io.vertx.core.Future;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.client.ClientListener;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Answers lookups of addresses, and keeps the event bus informed about those that it uses. An
 * address is forgotten as soon as the event bus wants no updates for it. Confined to the client's
 * context.
 */
public final class AddressCache implements ClientListener {
  private static final System.Logger LOG = Logs.of(AddressCache.class);

  /**
   * The sequence number of a registration that is no consumer. It says that a singleton of its node
   * is moving, so lookups that find no consumer wait. It ends with that node's session at the
   * latest.
   */
  static final long MOVING = Long.MAX_VALUE;

  /** How long a lookup waits for a quorum, and then for any voter, before it settles for less. */
  private static final long PATIENCE_MS = 1_000;

  private static final long RETRY_MS = 200;
  private static final int QUERIES_MAX = 100_000;

  /** The receiver of an answer. */
  public interface Lookup {
    /** Passes the outcome on, and then runs {@code delivered} on the client's context. */
    void answer(List<RegistrationInfo> registrations, Throwable cause, Runnable delivered);
  }

  private static final class Address {
    final String name;
    final RemoteConsumers remote = new RemoteConsumers();

    /** The unanswered lookups, with their timers. */
    final Map<Lookup, RaftScheduler.Timer> lookups = new LinkedHashMap<>(2);

    /** The lookups that have found only a moving singleton. */
    final List<Lookup> awaitingMove = new ArrayList<>(0);

    /** The number of answers on their way to the event bus. */
    int undelivered;

    /**
     * Whether another query must follow, because something has happened since the last was sent.
     */
    boolean needsQuery;

    /** Whether the event bus has not heard of the latest change. */
    boolean isDirty;

    Address(String name) {
      this.name = name;
    }

    boolean isLookedUp() {
      return !lookups.isEmpty() || !awaitingMove.isEmpty() || undelivered > 0;
    }
  }

  private final CoordinationClient client;
  private final RaftScheduler scheduler;
  private final Function<String, Set<RegistrationInfo>> own;
  private final Supplier<RegistrationListener> listener;
  private final Map<String, Address> addresses = new HashMap<>();
  private int queries;
  private Throwable closed;

  /** Creates an empty cache; {@code own} returns this node's consumers of an address. */
  public AddressCache(
      CoordinationClient client,
      RaftScheduler scheduler,
      Function<String, Set<RegistrationInfo>> own,
      Supplier<RegistrationListener> listener) {
    this.client = client;
    this.scheduler = scheduler;
    this.own = own;
    this.listener = listener;
  }

  /** Returns the number of addresses in memory. */
  int size() {
    return addresses.size();
  }

  /** Finds the consumers of an address, with a query that is sent after this call. */
  public void lookUp(String name, Lookup lookup) {
    if (closed != null) {
      lookup.answer(null, closed, () -> {});
      return;
    }
    if (queries >= QUERIES_MAX && !addresses.containsKey(name)) {
      String why = QUERIES_MAX + " lookups wait for the group; try again later";
      lookup.answer(null, new CoordinationException(Reason.OVERLOADED, why), () -> {});
      return;
    }
    Address address = addresses.computeIfAbsent(name, Address::new);
    address.lookups.put(lookup, client.after(PATIENCE_MS, () -> askAnyVoter(address, lookup)));
    refresh(address);
  }

  private void refresh(Address address) {
    boolean isScheduled = address.needsQuery || address.remote.isQuerying();
    address.needsQuery = true;
    if (!isScheduled) {
      scheduler.execute(() -> query(address));
    }
  }

  private void query(Address address) {
    if (closed != null) {
      return;
    }
    address.needsQuery = false;
    if (!address.isLookedUp() && !isWanted(address.name)) {
      addresses.remove(address.name);
      return;
    }
    List<Lookup> sharing = List.copyOf(address.lookups.keySet());
    address.remote.queryStarted();
    queries++;
    read(Consistency.LINEARIZABLE, address.name)
        .andThen(done -> queries--)
        .onComplete(
            page -> {
              address.isDirty |= address.remote.replace(page);
              address.remote.queryEnded();
              sharing.forEach(lookup -> answer(address, lookup, null));
              if (address.needsQuery) {
                scheduler.execute(() -> query(address));
              }
              settle(address);
            },
            cause -> {
              address.remote.queryEnded();
              address.needsQuery = true;
              client.after(RETRY_MS, () -> query(address));
            });
  }

  private Future<Page<Views.Subscriber>> read(Consistency consistency, String name) {
    try {
      Protocol.checkName("address", name);
    } catch (CoordinationException e) {
      // Only local consumers can have such an address.
      return Future.succeededFuture(new Page<>(0, 0, List.of(), null));
    }
    return client.readAll(consistency, new Query.Address(client.settings().cluster(), name));
  }

  /** Answers without a quorum. The linearizable query goes on, and its answer causes an update. */
  private void askAnyVoter(Address address, Lookup lookup) {
    address.lookups.put(lookup, client.after(PATIENCE_MS, () -> answerFromMemory(address, lookup)));
    read(Consistency.LOCAL, address.name)
        .onComplete(
            (page, cause) -> {
              if (cause == null && !address.remote.isKnown()) {
                address.remote.replace(page);
                // An earlier lookup may have been answered from memory.
                address.isDirty = true;
              }
              answer(address, lookup, cause);
              settle(address);
            });
  }

  /** Keeps this node's own consumers reachable while no voter answers. */
  private void answerFromMemory(Address address, Lookup lookup) {
    if (!list(address).isEmpty()) {
      address.isDirty = true;
      answer(address, lookup, null);
    }
  }

  private void answer(Address address, Lookup lookup, Throwable cause) {
    RaftScheduler.Timer timer = address.lookups.remove(lookup);
    if (timer != null) {
      timer.cancel();
      if (cause == null && isMoving(address)) {
        address.awaitingMove.add(lookup);
      } else {
        deliver(address, lookup, cause);
      }
    }
  }

  private void deliver(Address address, Lookup lookup, Throwable cause) {
    address.undelivered++;
    lookup.answer(
        cause == null ? list(address) : null,
        cause,
        () -> {
          address.undelivered--;
          settle(address);
        });
  }

  private void endMove(Address address, Throwable cause) {
    List<Lookup> waiting = List.copyOf(address.awaitingMove);
    address.awaitingMove.clear();
    waiting.forEach(lookup -> deliver(address, lookup, cause));
  }

  private boolean isMoving(Address address) {
    List<RegistrationInfo> all = registrations(address);
    return !all.isEmpty() && all.stream().allMatch(each -> each.seq() == MOVING);
  }

  private List<RegistrationInfo> list(Address address) {
    List<RegistrationInfo> consumers = registrations(address);
    consumers.removeIf(each -> each.seq() == MOVING);
    return consumers;
  }

  private List<RegistrationInfo> registrations(Address address) {
    List<RegistrationInfo> all = new ArrayList<>(own.apply(address.name));
    address.remote.addTo(all, client.settings().nodeId());
    return all;
  }

  /** Reports a change of this node's own consumers. */
  public void changed(String name) {
    Address address = inUse(name);
    if (address != null) {
      address.isDirty = true;
      settle(address);
    }
  }

  /**
   * Returns an address if it is in memory or the event bus wants updates for it, otherwise null.
   */
  private Address inUse(String name) {
    Address address = addresses.get(name);
    if (address == null && closed == null && isWanted(name)) {
      address = new Address(name);
      address.isDirty = true;
      addresses.put(name, address);
      refresh(address);
    }
    return address;
  }

  @Override
  public void event(Event event) {
    if (event instanceof Event.Registered added) {
      edit(event, added.nodeId(), added.registrations(), Set::add);
    } else if (event instanceof Event.Unregistered removed) {
      edit(event, removed.nodeId(), removed.registrations(), Set::remove);
    } else if (event instanceof Event.NodeLeft left) {
      RemoteConsumers.Edit edit =
          new RemoteConsumers.Edit(
              event.revision(), all -> all.removeIf(each -> each.nodeId().equals(left.nodeId())));
      for (Address address : List.copyOf(addresses.values())) {
        address.isDirty |= address.remote.apply(edit);
        settle(address);
      }
    }
  }

  private void edit(
      Event event,
      String nodeId,
      List<Registration> registrations,
      BiPredicate<Set<Views.Subscriber>, Views.Subscriber> change) {
    if (nodeId.equals(client.settings().nodeId())) {
      return;
    }
    Set<Address> touched = new LinkedHashSet<>();
    for (Registration registration : registrations) {
      Address address = inUse(registration.address());
      if (address != null) {
        Views.Subscriber subscriber = new Views.Subscriber(nodeId, registration.seq());
        address.isDirty |=
            address.remote.apply(
                new RemoteConsumers.Edit(event.revision(), all -> change.test(all, subscriber)));
        touched.add(address);
      }
    }
    touched.forEach(this::settle);
  }

  @Override
  public void resync(long revision) {
    for (Address address : addresses.values()) {
      address.remote.forgetRevision();
      address.isDirty = true;
      refresh(address);
    }
  }

  /** Sends the update that is due, and forgets the address if nothing needs it any more. */
  private void settle(Address address) {
    if (addresses.get(address.name) != address) {
      return;
    }
    if (!address.awaitingMove.isEmpty() && !isMoving(address)) {
      endMove(address, null);
    }
    boolean isLookedUp = address.isLookedUp();
    boolean isIdle = !isLookedUp && !address.needsQuery && !address.remote.isQuerying();
    boolean isWanted = isWanted(address.name);
    if (isWanted && address.isDirty && address.remote.isKnown()) {
      List<RegistrationInfo> list = list(address);
      // The selector of Vert.x drops the messages that wait for a lookup if an empty update comes
      // first.
      if (!list.isEmpty() || !isLookedUp) {
        address.isDirty = false;
        update(new RegistrationUpdateEvent(address.name, list));
      }
    }
    if (isIdle && (!isWanted || (own.apply(address.name).isEmpty() && list(address).isEmpty()))) {
      addresses.remove(address.name);
    }
  }

  private boolean isWanted(String name) {
    RegistrationListener current = listener.get();
    return current != null && current.wantsUpdatesFor(name);
  }

  private void update(RegistrationUpdateEvent event) {
    try {
      listener.get().registrationsUpdated(event);
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.ERROR, "the registration listener has failed", e);
    }
  }

  /** Fails the pending lookups and all later ones. */
  public void close(Throwable why) {
    closed = why;
    List<Address> all = List.copyOf(addresses.values());
    addresses.clear();
    all.forEach(address -> endMove(address, why));
    all.forEach(
        address ->
            List.copyOf(address.lookups.keySet()).forEach(lookup -> answer(address, lookup, why)));
  }
}
