package io.vertxraft.tools.benchmark.database;

import io.vertx.core.Future;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.tools.benchmark.member.MemberMain;
import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.ReadKind;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** A process that calls the {@link Outbox}. A member also runs its worker, which calls nobody. */
public final class OutboxMember extends ModelProcess {
  /** The writes of a load. */
  enum Writes {
    PLAIN,
    KEYED,
    WITH_TASK,
    WITH_ORDERED_TASK
  }

  /** Selects the {@link Writes} that follow the word. */
  static final String SELECT = "select";

  /** Waits until no task is left, and returns how many have ever ended. */
  static final String DRAIN = "drain";

  /** Opens sessions; their number and their deadline follow the word. */
  static final String OPEN = "open";

  /** Returns the number of sessions. */
  static final String SESSIONS = "sessions";

  private static final String BODY = "x".repeat(Outbox.BODY_CHARS);
  private static final int CONCURRENCY = 256;
  private static final int OPENED_PER_WRITE = 2_000;

  private volatile Writes writes = Writes.PLAIN;

  private OutboxMember(String id, String members, String directory) {
    super(Outbox.MODEL, id, members, directory);
    if (client instanceof RaftApp<?> app) {
      app.worker(
          Outbox.Deliver.class,
          new WorkerOptions().setConcurrency(CONCURRENCY),
          task -> Future.succeededFuture(new Outbox.Delivered(task.value().id(), 200)));
    }
  }

  /** Arguments: the id, the members, and the data directory. */
  public static void main(String[] args) {
    MemberMain.serve(members -> members.add(new OutboxMember(args[0], args[1], args[2])));
  }

  @Override
  public void apply(byte[] ignored, Completion completion) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int id = random.nextInt(Outbox.MESSAGES);
    Write<Void> write =
        switch (writes) {
          case PLAIN -> new Outbox.Store(id, BODY + random.nextInt());
          case KEYED ->
              Idempotent.of(
                  new UUID(random.nextLong(), random.nextLong()).toString(),
                  new Outbox.Store(id, BODY + random.nextInt()));
          case WITH_TASK -> new Outbox.Accept(id, BODY + random.nextInt());
          case WITH_ORDERED_TASK -> new Outbox.AcceptInOrder(id, BODY + random.nextInt());
        };
    client.apply(write).onComplete(done -> completion.done(done.cause()));
  }

  @Override
  public void read(ReadKind kind, Completion completion) {
    client.read(new Outbox.Count()).onComplete(done -> completion.done(done.cause()));
  }

  @Override
  public String answer(String command) {
    String[] words = command.split(" ", -1);
    switch (words[0]) {
      case SELECT -> writes = Writes.valueOf(words[1]);
      case OPEN -> {
        for (int left = Integer.parseInt(words[1]); left > 0; left -= OPENED_PER_WRITE) {
          int count = Math.min(left, OPENED_PER_WRITE);
          client.apply(new Outbox.Open(count, Instant.parse(words[2]))).await();
        }
      }
      case DRAIN -> {
        while (!isDrained(counts())) {
          vertx.timer(2).await();
        }
        return Objects.toString(counts().delivered(), "0");
      }
      case SESSIONS -> {
        return Integer.toString(counts().sessions());
      }
      default -> {
        return super.answer(command);
      }
    }
    return "";
  }

  private static boolean isDrained(Outbox.Counts counts) {
    return Objects.equals(counts.accepted(), counts.delivered());
  }

  private Outbox.Counts counts() {
    return client.read(new Outbox.Count()).await();
  }
}
