package io.vertxraft.examples.benchmark.timeline;

import io.vertx.core.Future;
import io.vertxraft.Command;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.Transport;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Records the {@link Timeline} of a single vertx-raft group at its public interfaces. Commands must
 * be submitted on the member's context.
 */
public final class TimelineTaps {
  /** Observes or replaces a call of an interface. */
  private interface Tap {
    Object call(String method, Object[] arguments, Function<Object[], Object> proceed);
  }

  private final Timeline timeline;
  private final Map<String, Long> matchIndexes = new HashMap<>();
  private volatile long appliedIndex;
  private long calledIndex;
  private long completedIndex;

  /** When the storage posted the task that the member's context is running. */
  private long postedNanos;

  public TimelineTaps(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Records a call of {@code apply}. Its index is predicted from those before it. */
  public void called() {
    if (calledIndex == completedIndex) {
      calledIndex = Math.max(calledIndex, appliedIndex);
      completedIndex = calledIndex;
    }
    timeline.passed(Point.CALLED, ++calledIndex);
  }

  /** Records the completion of the oldest call. */
  public void completed() {
    timeline.passed(Point.COMPLETED, ++completedIndex);
  }

  /** Records a call of the state machine. */
  public void applying(List<Command> batch) {
    appliedIndex = batch.get(batch.size() - 1).index();
    timeline.passed(Point.APPLYING, appliedIndex);
  }

  /** Returns a storage that records its writes. */
  public RaftStorage storage(RaftStorage storage) {
    return tap(
        RaftStorage.class,
        storage,
        (method, arguments, proceed) -> {
          if (!method.equals("open")) {
            return proceed.apply(arguments);
          }
          arguments[1] = timed((Executor) arguments[1]);
          return ((Future<?>) proceed.apply(arguments))
              .map(group -> tap(GroupStorage.class, group, this::storageCall));
        });
  }

  private Executor timed(Executor context) {
    return task -> {
      long now = System.nanoTime();
      context.execute(
          () -> {
            postedNanos = now;
            task.run();
          });
    };
  }

  private Object storageCall(
      String method, Object[] arguments, Function<Object[], Object> proceed) {
    if (!method.equals("write") || ((StorageWrite) arguments[0]).entries().isEmpty()) {
      return proceed.apply(arguments);
    }
    List<LogEntry> entries = ((StorageWrite) arguments[0]).entries();
    long index = entries.get(entries.size() - 1).index();
    timeline.passed(Point.SUBMITTED, index);
    return ((Future<?>) proceed.apply(arguments))
        .andThen(
            done -> {
              timeline.passed(Point.DURABLE, index, postedNanos);
              timeline.passed(Point.PERSISTED, index);
            });
  }

  /** Returns a transport that records entries and their acknowledgements. */
  public Transport transport(Transport transport) {
    return tap(
        Transport.class,
        transport,
        (method, arguments, proceed) -> {
          if (!method.equals("join")) {
            return proceed.apply(arguments);
          }
          int receiver = arguments.length - 1;
          arguments[receiver] = tap(Transport.Receiver.class, arguments[receiver], this::message);
          return ((Future<?>) proceed.apply(arguments))
              .map(endpoint -> tap(Transport.Endpoint.class, endpoint, this::message));
        });
  }

  private Object message(String method, Object[] arguments, Function<Object[], Object> proceed) {
    boolean sends = method.equals("send");
    Object message = sends || method.equals("receive") ? arguments[arguments.length - 1] : null;
    if (message instanceof AppendEntries append) {
      timeline.passed(sends ? Point.SENT : Point.RECEIVED, append.lastIndex());
    } else if (message instanceof AppendEntriesReply reply && reply.accepted()) {
      timeline.passed(sends ? Point.REPLIED : Point.ACKNOWLEDGED, reply.matchIndex());
      if (!sends) {
        acknowledged((String) arguments[0], reply.matchIndex());
      }
    }
    return proceed.apply(arguments);
  }

  private void acknowledged(String follower, long index) {
    matchIndexes.put(follower, index);
    if (matchIndexes.size() > 1) {
      timeline.passed(Point.ACKNOWLEDGED_BY_BOTH, Collections.min(matchIndexes.values()));
    }
  }

  /** Uses a proxy, so that default methods of the interface also reach the target. */
  private static <T> T tap(Class<T> type, Object target, Tap tap) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                tap.call(method.getName(), arguments, given -> invoke(method, target, given))));
  }

  private static Object invoke(Method method, Object target, Object[] arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (IllegalAccessException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}
