package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.CommandValidator;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.json.Checksum;
import io.vertxraft.app.impl.json.Chunks;
import io.vertxraft.app.impl.model.Registered.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

/**
 * Runs a model as a state machine.
 *
 * <p>Snapshots and checksums read the whole state, so they run on the worker. The next batch waits
 * for them, which keeps the state consistent without a copy. Queries only read, and continue.
 *
 * @param <S> the type of the state
 */
public final class ModelStateMachine<S> implements StateMachine {
  /** Up to this size, a state is loaded again before its snapshot is accepted. */
  private static final long VERIFIED_BYTES_MAX = 8L * 1024 * 1024;

  private static final Buffer NO_REPLY = Buffer.buffer(0);

  private final Model<S> model;
  private final Worker worker;
  private Replica<S> replica;

  /** The last task that reads the state on the worker. */
  private Future<?> reading = Future.succeededFuture();

  /** Creates a state machine in the model's initial state. */
  public ModelStateMachine(Model<S> model, Worker worker) {
    this.model = model;
    this.worker = worker;
    this.replica = new Replica<>(model, model.newState(), 0, new EventLog.Lost(0, 0));
  }

  /** Returns the live state; only for use on the state machine's context. */
  public S state() {
    return replica.state();
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return reading.isComplete() ? applyNow(batch) : reading.transform(read -> applyNow(batch));
  }

  private Future<List<Buffer>> applyNow(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>(batch.size());
    for (Command command : batch) {
      try {
        replies.add(apply(command));
      } catch (RuntimeException e) {
        return Future.failedFuture(new CommandFailedException(command, e));
      }
    }
    return Future.succeededFuture(replies);
  }

  private Buffer apply(Command command) {
    Replica.Position at =
        new Replica.Position(command.index(), command.timeMs(), command.applicationVersion());
    replica.advance(at);
    if (command.isSessionEnd()) {
      replica.sessionEnded(at, command.sessionId());
    } else if (!command.isWakeUp()) {
      return replica.write(at, command.sessionId(), command.payload());
    }
    return NO_REPLY;
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    return Future.succeededFuture(replica.query(query));
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    return replica.events().changes(EventQuery.parse(Frame.parse(query)), fromIndex, bytesMax);
  }

  @Override
  public long wakeAtMs() {
    return replica.timers().nextDueMs();
  }

  /** Always true, because the answer must not change when a version adds a handler. */
  @Override
  public boolean wantsSessionEnds() {
    return true;
  }

  @Override
  public int applicationVersion() {
    return model.version();
  }

  @Override
  public CommandValidator commandValidator() {
    return command -> {
      Frame frame = Frame.parse(command);
      if (frame.since() > model.version()) {
        // Core rejects it, and names the members that need an upgrade.
        return frame.since();
      }
      Registered<S> write = model.tagged(Kind.WRITE, frame.tag());
      write.decode(frame.payload());
      return Math.max(write.since(), frame.since());
    };
  }

  private <T> Future<T> read(Callable<T> task) {
    Future<T> result = worker.run(task);
    reading = result;
    return result;
  }

  // --- checksums --------------------------------------------------------------------------------

  /**
   * Omits the payloads of timers and events. They keep the encoding of the release that produced
   * them, which differs between members that were upgraded at different log indexes.
   */
  @Override
  public Future<Long> stateChecksum() {
    if (model.checksum() == null && model.stateJson() == null) {
      return Future.succeededFuture();
    }
    Replica<S> current = replica;
    S state = current.state();
    return read(
        () -> {
          Checksum checksum = new Checksum();
          checksum.add(current.revision());
          for (Timers.Timer timer : current.timers().all()) {
            checksum.add(timer.id());
            checksum.add(timer.dueMs());
          }
          addState(state, checksum);
          return checksum.value();
        });
  }

  /** Returns a hash of everything that a snapshot holds, for members that run the same model. */
  public long fullHash() {
    try {
      Checksum checksum = new Checksum();
      SnapshotFiles.writeHead(replica, checksum);
      addState(replica.state(), checksum);
      return checksum.value();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addState(S state, Checksum checksum) throws IOException {
    if (model.checksum() != null) {
      checksum.add(model.checksum().applyAsLong(state));
    } else if (model.stateJson() != null) {
      model.stateJson().write(state, checksum);
    }
  }

  // --- snapshots --------------------------------------------------------------------------------

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    if (model.migration() != null && writer.applicationVersion() < model.version()) {
      return Future.failedFuture(
          new VertxException(
              format(
                  "the snapshot is postponed, because the group is at version %d and such members"
                      + " cannot read the migrated state: run version %d on all members",
                  writer.applicationVersion(), model.version()),
              true));
    }
    Replica<S> current = replica;
    S state = current.state();
    Future<Void> stateSaved =
        model.save() == null
            ? saveJson(state, writer)
            : Objects.requireNonNull(model.save().apply(state, writer), "save returned null");
    Chunks head = new Chunks();
    Future<?> headCaptured =
        read(
            () -> {
              SnapshotFiles.writeHead(current, head);
              return null;
            });
    return headCaptured
        .compose(captured -> stateSaved)
        .compose(saved -> write(head, writer.file(SnapshotFiles.HEAD_FILE)));
  }

  private Future<Void> saveJson(S state, SnapshotWriter writer) {
    Chunks file = new Chunks();
    return read(() -> capture(state, file))
        .compose(bytes -> worker.run(() -> verify(file)))
        .compose(verified -> write(file, writer.file(SnapshotFiles.STATE_FILE)));
  }

  private long capture(S state, Chunks file) throws IOException {
    model.stateJson().write(state, file);
    return file.bytes();
  }

  private Void verify(Chunks file) throws IOException {
    if (file.bytes() <= VERIFIED_BYTES_MAX) {
      SnapshotFiles.verify(model.stateJson(), file);
    }
    return null;
  }

  /**
   * Ignores backpressure, because the chunks are in memory already. A failed write fails the end.
   */
  private static Future<Void> write(Chunks chunks, WriteStream<Buffer> file) {
    for (Buffer chunk; (chunk = chunks.poll()) != null; ) {
      file.write(chunk);
    }
    return file.end();
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    if (!reader.files().contains(SnapshotFiles.HEAD_FILE)) {
      return Future.failedFuture(
          new IOException(
              format(
                  "the snapshot has no file %s, so no RaftModel has written it: use the data"
                      + " directory of this application",
                  SnapshotFiles.HEAD_FILE)));
    }
    replica.dropState();
    return collect(reader, SnapshotFiles.HEAD_FILE)
        .compose(file -> worker.run(() -> SnapshotFiles.readHead(file)))
        .compose(
            head ->
                loadState(reader, head.version())
                    .compose(state -> worker.run(() -> SnapshotFiles.restore(model, head, state))))
        .map(
            loaded -> {
              loaded.skipRevisions(reader.skippedIndexes(), reader.lastIndex());
              replica = loaded;
              return null;
            });
  }

  /** Chooses by the files, so that a model can move from JSON to its own snapshots. */
  private Future<S> loadState(SnapshotReader reader, int writtenBy) {
    if (reader.files().contains(SnapshotFiles.STATE_FILE)) {
      return collect(reader, SnapshotFiles.STATE_FILE)
          .compose(file -> worker.run(() -> SnapshotFiles.readState(model, writtenBy, file)));
    }
    if (model.load() == null) {
      return Future.failedFuture(
          new IOException(
              "the snapshot was written by a model with its own format: call snapshots(save, load)"
                  + " on this model too"));
    }
    return model
        .load()
        .apply(reader)
        .map(state -> Objects.requireNonNull(state, "load returned no state"));
  }

  private static Future<Chunks> collect(SnapshotReader reader, String name) {
    Promise<Chunks> collected = Promise.promise();
    Chunks chunks = new Chunks();
    reader
        .file(name)
        .exceptionHandler(collected::tryFail)
        .endHandler(end -> collected.tryComplete(chunks))
        .handler(chunks::add);
    return collected.future();
  }
}
