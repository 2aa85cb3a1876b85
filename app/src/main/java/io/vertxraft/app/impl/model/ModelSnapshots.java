package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.SnapshotPostponedException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.impl.compat.HeadFormat;
import io.vertxraft.app.impl.compat.ModelCapability;
import io.vertxraft.app.impl.json.StateJson;
import io.vertxraft.app.impl.json.values.Chunks;
import io.vertxraft.app.impl.model.SnapshotFiles.Details;
import io.vertxraft.app.impl.model.SnapshotFiles.Head;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.impl.rows.RowIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Saves and loads a replica, whether its state has rows, JSON or in the model's own format. */
record ModelSnapshots(Worker worker) {
  /**
   * Captures a replica and writes it.
   *
   * @param pausing runs a task while writes wait
   */
  <S> Future<Void> save(Replica<S> replica, SnapshotWriter writer, Worker pausing) {
    Model<S> model = replica.model();
    if (model.convertsState() && writer.applicationVersion() < model.version()) {
      return Future.failedFuture(
          new SnapshotPostponedException(
              format(
                  "the snapshot is postponed, because the group is at version %d and such members"
                      + " cannot read the converted state: run version %d on all members",
                  writer.applicationVersion(), model.version())));
    }
    Details details = Details.of(replica, writer.applicationVersion());
    if (model.hasRows()) {
      Head head = Head.of(replica);
      return new RowSnapshots(worker)
          .save(replica, writer)
          .compose(saved -> saveDetails(details, writer))
          .compose(saved -> saveHead(head, writer));
    } else if (model.save() != null) {
      Future<Void> saved =
          Objects.requireNonNull(model.save().apply(replica.state(), writer), "save returned null");
      return pausing
          .run(() -> Head.of(replica))
          .compose(head -> saved.compose(done -> saveRest(head, details, writer)));
    }
    Future<Head> head = pausing.run(() -> Head.of(replica));
    return saveJson(replica, writer, pausing)
        .compose(
            saved ->
                head.map(plain -> plain.forState(saved, details.formatVersion()))
                    .compose(last -> saveRest(last, details.withMarks(saved.marks()), writer)));
  }

  /** Writes wait only until the state is captured. */
  private <S> Future<StateJson.Saved> saveJson(
      Replica<S> replica, SnapshotWriter writer, Worker pausing) {
    StateJson<S> json = replica.model().stateJson();
    S state = replica.state();
    int formatVersion = replica.snapshotFormat();
    return pausing
        .run(() -> json.save(state, formatVersion))
        .compose(
            saved ->
                worker.runAside(
                    () -> {
                      json.verify(saved);
                      return saved;
                    }))
        .compose(saved -> write(saved.json(), writer.file(SnapshotFiles.STATE_FILE)).map(saved));
  }

  private Future<Void> saveRest(Head head, Details details, SnapshotWriter writer) {
    Future<Void> detailsSaved =
        details.state() == null && !ModelCapability.MODEL_FILE.isIn(details.formatVersion())
            ? Future.succeededFuture()
            : saveDetails(details, writer);
    return detailsSaved.compose(saved -> saveHead(head, writer));
  }

  private Future<Void> saveDetails(Details details, SnapshotWriter writer) {
    return worker
        .runAside(details::toFile)
        .compose(file -> write(file, writer.file(SnapshotFiles.MODEL_FILE)));
  }

  private Future<Void> saveHead(Head head, SnapshotWriter writer) {
    return worker
        .runAside(head::toFile)
        .compose(file -> write(file, writer.file(SnapshotFiles.HEAD_FILE)));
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

  /**
   * Loads a replica of a model, or of the predecessor that runs at the snapshot's group version.
   * The writer's own version may be higher, and may have been rolled back since.
   *
   * @param lost is told what the load of a JSON state has not restored
   */
  Future<Replica<?>> load(Model<?> model, SnapshotReader reader, Consumer<String> lost) {
    if (!reader.files().contains(SnapshotFiles.HEAD_FILE)) {
      return failure(
          format(
              "the snapshot has no file %s, so no RaftModel has written it: use the data directory of"
                  + " this application",
              SnapshotFiles.HEAD_FILE));
    }
    return collect(reader, SnapshotFiles.HEAD_FILE)
        .compose(file -> worker.run(() -> SnapshotFiles.readHead(file)))
        .compose(
            head ->
                readDetails(reader)
                    .compose(details -> rehearseAndLoad(model, head, details, reader, lost)));
  }

  private Future<Details> readDetails(SnapshotReader reader) {
    return reader.files().contains(SnapshotFiles.MODEL_FILE)
        ? collect(reader, SnapshotFiles.MODEL_FILE)
            .compose(file -> worker.run(() -> Details.read(file)))
        : Future.succeededFuture(Details.NONE);
  }

  private Future<Replica<?>> rehearseAndLoad(
      Model<?> model, Head head, Details details, SnapshotReader reader, Consumer<String> lost) {
    Model<?> running = model.at(details.groupVersion());
    Future<?> rehearsed =
        running == model
            ? Future.succeededFuture()
            : load(running, head, details, reader, lost).compose(old -> rehearse(model, old));
    return rehearsed.compose(done -> load(running, head, details, reader, lost));
  }

  private Future<Void> rehearse(Model<?> model, Replica<?> copy) {
    return worker.run(
        () -> {
          Conversion.rehearse(model, copy);
          return null;
        });
  }

  private <S> Future<Replica<?>> load(
      Model<S> model, Head head, Details details, SnapshotReader reader, Consumer<String> lost) {
    if (model.isTransactional() != (head.format() == HeadFormat.TRANSACTIONAL)) {
      return failure(
          model.isTransactional()
              ? format(
                  "the state that version %d has saved is not transactional: give this model a higher"
                      + " version, and pass the managed model to after",
                  head.version())
              : "the snapshot has a transactional state: create the model with RaftModel.transactional");
    }
    List<Timer> timers = new ArrayList<>(head.timers());
    return loadState(model, head.version(), details, reader, timers::add, lost)
        .compose(
            state ->
                worker.run(
                    () -> {
                      SnapshotFiles.requireTimers(model, timers);
                      return SnapshotFiles.restore(state, head, details, timers);
                    }));
  }

  /** Chooses by the files, so that a model can move from JSON to its own snapshots. */
  private <S> Future<Replica.State<S>> loadState(
      Model<S> model,
      int writtenBy,
      Details details,
      SnapshotReader reader,
      Consumer<Timer> timers,
      Consumer<String> lost) {
    boolean hasRows = reader.files().contains(RowIndex.FILE);
    if (hasRows && model.hasRows()) {
      return new RowSnapshots(worker)
          .load(model, writtenBy, reader, timers)
          .map(rows -> new Replica.State<>(model, rows.state(), rows));
    } else if (hasRows) {
      return failure(
          format(
              "version %d has saved a row state, which this model does not have: run that version",
              writtenBy));
    } else if (model.hasRows()) {
      return failure(
          format(
              "the state that version %d has saved is no row state: give this model a higher version,"
                  + " and pass the earlier model to after",
              writtenBy));
    }
    Future<S> state;
    if (reader.files().contains(SnapshotFiles.STATE_FILE)) {
      state =
          collect(reader, SnapshotFiles.STATE_FILE)
              .compose(
                  file ->
                      worker.run(
                          () -> SnapshotFiles.readState(model, writtenBy, details, file, lost)));
    } else if (model.load() != null) {
      state =
          model
              .load()
              .apply(new OwnFiles(reader))
              .map(own -> Objects.requireNonNull(own, "load returned no state"));
    } else {
      return failure(
          "the snapshot was written by a model with its own format: call snapshots(save, load) on"
              + " this model too");
    }
    return state.compose(loaded -> worker.run(() -> model.prepared(loaded)));
  }

  private static <T> Future<T> failure(String message) {
    return Future.failedFuture(new IOException(message));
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
