package io.vertxraft.coordination;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.GracefulStop;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** A process of {@link RollingDeploymentTest}. All processes append what they do to one journal. */
final class RollingApplication extends VerticleBase {
  static final int JOBS = 5;
  static final int PERIOD_SECONDS = 15;

  private final Coordination coordination;
  private final Path journal;
  private final GracefulStop stop;

  private RollingApplication(Coordination coordination, Path journal, GracefulStop stop) {
    this.coordination = coordination;
    this.journal = journal;
    this.stop = stop;
  }

  /** Takes the voter's id, the members and the shared directory. */
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    GracefulStop stop = GracefulStop.install(vertx).setDelayMs(0);
    Coordination coordination =
        Coordination.create(
            vertx,
            new CoordinationOptions()
                .setMembers(Stream.of(args[1].split(",", -1)).map(Member::parse).toList())
                .setRaft(new RaftOptions().setBootstrap(Bootstrap.AUTO))
                .setVoterId(args[0])
                .setDirectory(Path.of(args[2], args[0]).toString()));
    vertx
        .deployVerticle(new RollingApplication(coordination, Path.of(args[2], "journal"), stop))
        .onSuccess(id -> System.out.println("deployed"));
  }

  @Override
  public Future<?> start() {
    for (int i = 0; i < JOBS; i++) {
      String name = "job" + i;
      // Runs finish within the stop timeout, outlast it, or fail because of the shutdown.
      long durationMs = 1_000 + i * 800L;
      boolean fragile = i == 1;
      coordination
          .job(name)
          .cron(i * 3 + "/" + PERIOD_SECONDS + " * * * * *", "UTC")
          .run(run -> perform(name, run, durationMs, fragile));
    }
    coordination.singleton("singleton", Single::new);
    lock();
    count();
    return coordination.whenReady();
  }

  private Future<Void> perform(String name, JobRun run, long durationMs, boolean fragile) {
    note(name, "start", run.time().getEpochSecond());
    return vertx
        .timer(durationMs)
        .compose(
            over ->
                !run.isValid() || (fragile && stop.isStopping())
                    ? Future.failedFuture("shutting down")
                    : note(name, "end", run.time().getEpochSecond()));
  }

  private void lock() {
    if (!stop.isStopping()) {
      coordination
          .withLock(
              "lock",
              30_000,
              lock ->
                  stop.isStopping()
                      ? Future.succeededFuture()
                      : note("lock", "start", lock.fencingToken())
                          .compose(noted -> vertx.timer(300))
                          .compose(over -> note("lock", "end", lock.fencingToken())))
          .onComplete(done -> lock());
    }
  }

  private void count() {
    coordination
        .counter("load")
        .incrementAndGet()
        .onComplete(
            done -> {
              if (!stop.isStopping()) {
                vertx.setTimer(20, timer -> count());
              }
            });
  }

  private Future<Void> note(String what, String event, long number) {
    try {
      Files.writeString(
          journal, what + " " + event + " " + number + "\n", StandardOpenOption.APPEND);
      return Future.succeededFuture();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Single extends VerticleBase {
    @Override
    public Future<?> start() {
      return note("singleton", "start", LeaderTerm.of(context).fencingToken());
    }

    @Override
    public Future<?> stop() {
      return vertx
          .timer(500)
          .compose(over -> note("singleton", "end", LeaderTerm.of(context).fencingToken()));
    }
  }
}
