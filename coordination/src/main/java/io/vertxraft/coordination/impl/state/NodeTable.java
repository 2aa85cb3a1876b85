package io.vertxraft.coordination.impl.state;

import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The nodes and their event bus consumers. */
final class NodeTable {
  private final Store store;
  private final BiConsumer<String, Event> events;

  NodeTable(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.events = events;
  }

  /** Adds a node even to a full state, because only a node can remove entries. */
  Reply join(long sessionId, Key key, Op.Hello op) {
    return update(
        key,
        new Item.Node(
            sessionId, op.nodeName(), op.clustered(), null, store.nextRevision(), store.timeMs));
  }

  Reply setInfo(Store.Session session, Bytes info) {
    Item.Node node = store.get(session.node, Item.Node.class);
    store.requireCapacity(info.length() - (node.info() == null ? 0L : node.info().length()));
    store.nextRevision();
    return update(
        session.node,
        new Item.Node(
            session.id, node.name(), node.clustered(), info, node.revision(), node.sinceMs()));
  }

  private Reply update(Key key, Item.Node node) {
    store.put(key, node);
    if (node.clustered()) {
      events.accept(key.cluster(), new Event.NodeChanged(store.revision, node.view(key)));
    }
    return Reply.of(Status.OK, store.revision);
  }

  /** Removes a node that owns nothing any more. */
  void leave(Store.Session session) {
    boolean clustered = store.get(session.node, Item.Node.class).clustered();
    store.remove(session.node);
    long revision = store.nextRevision();
    if (clustered) {
      events.accept(session.cluster(), new Event.NodeLeft(revision, session.nodeId()));
    }
  }

  Reply register(Store.Session session, List<Registration> registrations) {
    List<Key> keys = new ArrayList<>();
    long growth = 0;
    for (Registration registration : registrations) {
      Key key = key(session, registration);
      keys.add(key);
      growth += session.others.contains(key) ? 0 : Store.cost(key);
    }
    store.requireCapacity(growth);
    for (int i = 0; i < keys.size(); i++) {
      store.put(keys.get(i), new Item.Subscriber(session.id, registrations.get(i).seq()));
    }
    events.accept(
        session.cluster(),
        new Event.Registered(store.nextRevision(), session.nodeId(), registrations));
    return Reply.of(Status.OK, store.revision);
  }

  Reply unregister(Store.Session session, List<Registration> registrations) {
    registrations.forEach(registration -> store.remove(key(session, registration)));
    events.accept(
        session.cluster(),
        new Event.Unregistered(store.nextRevision(), session.nodeId(), registrations));
    return Reply.of(Status.OK, store.revision);
  }

  private static Key key(Store.Session session, Registration registration) {
    Bytes consumer = new Out().fixed(session.id).fixed(registration.seq()).toBytes();
    return new Key(session.cluster(), Key.Table.SUBSCRIBER, registration.address(), consumer);
  }
}
