package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.state.LibraryWrapper;
import io.vertxraft.impl.state.Thrown;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Guards against reusing a state machine instance. An instance that an earlier node has used still
 * holds its old state, on top of which the log would be replayed. It is rejected unless it reports
 * a durable applied index.
 */
final class StateMachineLife extends DelegatingStateMachine implements LibraryWrapper {
  /** Weak references to the instances in this process that have been used. */
  private static final Set<Key> USED = ConcurrentHashMap.newKeySet();

  private static final ReferenceQueue<Object> GONE = new ReferenceQueue<>();

  /** Compares by identity, because equal objects may hold different state. */
  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object subject, ReferenceQueue<Object> queue) {
      super(subject, queue);
      this.hash = System.identityHashCode(subject);
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public boolean equals(Object other) {
      return this == other || (other instanceof Key key && key.get() != null && key.get() == get());
    }
  }

  /** The unwrapped object that holds the state. */
  private final Object subject;

  private boolean used;

  StateMachineLife(StateMachine stateMachine) {
    super(Objects.requireNonNull(stateMachine, "stateMachine"));
    this.subject = subjectOf(stateMachine);
  }

  private static Object subjectOf(StateMachine stateMachine) {
    Object subject = stateMachine;
    while (subject instanceof DelegatingStateMachine wrapper) {
      subject = wrapper.delegate();
    }
    return subject instanceof TypedAdapter<?, ?> adapter ? adapter.stateMachine() : subject;
  }

  @Override
  public Future<Long> durableAppliedIndex() {
    Future<Long> told = super.durableAppliedIndex();
    if (told == NOTHING_DURABLE && USED.contains(new Key(subject, null))) {
      return Future.failedFuture(
          new Thrown.Aborted(
              format(
                  "this %s still has the state of an earlier start, and the log would be applied"
                      + " on top of it: create a new state machine for each start, as RaftVerticle does"
                      + " with a supplier, or have durableAppliedIndex clear it and return"
                      + " Future.succeededFuture(0L)",
                  subject.getClass().getName())));
    }
    return told;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    use();
    return super.apply(batch);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    use();
    return super.loadSnapshot(reader);
  }

  private void use() {
    if (!used) {
      used = true;
      for (Object gone = GONE.poll(); gone != null; gone = GONE.poll()) {
        USED.remove(gone);
      }
      if (hasFields(subject.getClass())) {
        USED.add(new Key(subject, GONE));
      }
    }
  }

  /** Returns whether instances can hold state. A non-capturing lambda, for example, cannot. */
  private static boolean hasFields(Class<?> type) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          return true;
        }
      }
    }
    return false;
  }
}
