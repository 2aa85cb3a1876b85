package io.vertxraft.tools.endurance.cluster;

import io.vertx.core.json.JsonObject;

/**
 * Something that an application node has observed.
 *
 * @param node the node's number
 * @param at the node's {@link System#nanoTime()}
 */
record Event(int node, Type type, long at, JsonObject data) {
  /** The kinds of events, each with its keys. */
  enum Type {
    /** The node has joined and registered its consumers. */
    READY,
    /** An event bus request has ended: {@code address}, {@code asked}, {@code error}. */
    REQUEST,
    /** A map or counter call begins: {@code op}, {@code key}, {@code value}, {@code expected}. */
    CALL,
    /** The node's call has ended: {@code asked}, and {@code result} or {@code error}. */
    RETURN,
    /** A lock is granted or a singleton starts: {@code name}, {@code token}, {@code asked}. */
    GRANT,
    /** A grant was checked and is valid: {@code name}, {@code token}. */
    VALID,
    /** A grant was checked and is no longer valid: {@code name}, {@code token}. */
    INVALID,
    /** The singleton has stopped: {@code name}, {@code token}. */
    STOP,
    /** The node leads the election. */
    ELECTED,
    /** The node runs the scheduled job. */
    JOB,
    /** A verticle that was deployed with high availability starts. */
    HA,
    /** The cluster has recorded that verticle, and will restart it if its node fails. */
    HA_RECORDED
  }

  /** Writes an event of this process to standard output. */
  static void emit(Type type, long at, JsonObject data) {
    System.out.println(data.put("type", type.name()).put("at", at).encode());
  }

  static void emit(Type type, JsonObject data) {
    emit(type, System.nanoTime(), data);
  }

  static Event parse(int node, String line) {
    JsonObject data = new JsonObject(line);
    return new Event(node, Type.valueOf(data.getString("type")), data.getLong("at"), data);
  }

  /** Returns whether this event is of a type, and about the lock or singleton of that name. */
  boolean is(Type wanted, String name) {
    return type == wanted && name.equals(name());
  }

  boolean isRequestTo(String address) {
    return type == Type.REQUEST && address.equals(data.getString("address"));
  }

  String name() {
    return data.getString("name");
  }

  long token() {
    return data.getLong("token");
  }

  /** Returns when the call that this event ends was made. */
  long asked() {
    return data.getLong("asked");
  }

  boolean failed() {
    return data.containsKey("error");
  }

  @Override
  public String toString() {
    return "node " + node + " " + data.encode();
  }
}
