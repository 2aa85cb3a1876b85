package io.vertxraft.impl.purge;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Member;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Polls all nodes until each has failed, or reports the end of its purge in the same round as the
 * others. A node that joins meanwhile is therefore included. Confined to the scheduler's context.
 */
public final class PurgeRounds {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final RaftScheduler scheduler;
  private final Supplier<List<Member>> nodes;
  private final Function<String, Future<Boolean>> poll;
  private final Map<String, String> unfinished = new TreeMap<>();
  private final Promise<Map<String, String>> ended = Promise.promise();

  /**
   * Creates the rounds.
   *
   * @param poll begins or continues the purge of a node, and returns whether it has ended
   */
  public PurgeRounds(
      RaftScheduler scheduler,
      Supplier<List<Member>> nodes,
      Function<String, Future<Boolean>> poll) {
    this.scheduler = scheduler;
    this.nodes = nodes;
    this.poll = poll;
  }

  /** Returns the result of {@link Purgeable#purge}. */
  public Future<Map<String, String>> run() {
    round();
    return ended.future();
  }

  private void round() {
    List<String> asked = remaining();
    List<Future<Boolean>> answers = asked.stream().map(this::ask).toList();
    Future.all(answers)
        .onComplete(
            all -> {
              if (answers.stream().allMatch(Future::result) && asked.containsAll(remaining())) {
                ended.complete(unfinished);
              } else {
                scheduler.schedule(PAUSE_NANOS, this::round);
              }
            });
  }

  private List<String> remaining() {
    return nodes.get().stream()
        .map(Member::getNodeId)
        .filter(id -> !unfinished.containsKey(id))
        .toList();
  }

  private Future<Boolean> ask(String id) {
    return poll.apply(id)
        .onFailure(cause -> unfinished.put(id, String.valueOf(cause.getMessage())))
        .otherwise(true);
  }
}
