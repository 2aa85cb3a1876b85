package io.vertxraft.impl.calls;

import java.util.Arrays;

/**
 * The receivers of the typed calls that are made through a node, a host or a remote client. Each
 * metrics registry adds one. Thread-safe.
 */
public final class CallObservers {
  /** How a call has ended; the names are the values of a metric's label. */
  public enum Outcome {
    OK,
    /** The handler has refused the write. */
    REFUSED,
    /** The call had no effect. */
    REJECTED,
    /** The write may have been applied. */
    UNKNOWN,
    /** The handler or a codec has thrown. */
    FAILED
  }

  /** Receives finished calls on any thread, and returns at once. */
  public interface Observer {
    /** Counts a write or a query, whose tag is one of its model's. */
    void ended(boolean isWrite, String tag, Outcome outcome, long nanos);
  }

  /** A node, a host or a client. */
  public interface Source {
    /** Returns its observers, which the clients of a node or host share with it. */
    CallObservers callObservers();
  }

  private final boolean isRemote;
  private volatile Observer[] observers = {};

  private CallObservers(boolean isRemote) {
    this.isRemote = isRemote;
  }

  /** Creates those of a node or a host. */
  public static CallObservers ofMember() {
    return new CallObservers(false);
  }

  /** Creates those of a client in a process that is no member. */
  public static CallObservers ofRemoteClient() {
    return new CallObservers(true);
  }

  /** Returns the observers of a {@link Source}; for any other object, ones that nothing uses. */
  public static CallObservers of(Object source) {
    return source instanceof Source known ? known.callObservers() : ofRemoteClient();
  }

  /** Adds an observer. */
  public synchronized void add(Observer observer) {
    Observer[] more = Arrays.copyOf(observers, observers.length + 1);
    more[observers.length] = observer;
    observers = more;
  }

  /** Adds the only observer of a remote client; a member's calls are counted with its metrics. */
  public synchronized void addIfRemote(Observer observer) {
    if (isRemote && isEmpty()) {
      add(observer);
    }
  }

  /** Removes an observer, if it is present. */
  public synchronized void remove(Observer observer) {
    observers = Arrays.stream(observers).filter(each -> each != observer).toArray(Observer[]::new);
  }

  /** Returns whether calls need not be timed. */
  public boolean isEmpty() {
    return observers.length == 0;
  }

  /** See {@link Observer#ended}. */
  public void ended(boolean isWrite, String tag, Outcome outcome, long nanos) {
    for (Observer observer : observers) {
      observer.ended(isWrite, tag, outcome, nanos);
    }
  }
}
