package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.impl.format.HeadFormat;
import io.vertxraft.app.impl.format.JsonState;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.SnapshotFiles.Details;
import io.vertxraft.app.impl.model.SnapshotFiles.Head;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.Thrown;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Saves and loads a replica, whether its state has rows or the model's own format. */
record ModelSnapshots(Worker worker, StateLayers layers) {
  /**
   * Captures a replica and writes it.
   *
   * @param pausing runs a task while writes wait
   */
  <S> Future<Void> save(Replica<S> replica, SnapshotWriter writer, Worker pausing) {
    Model<S> model = replica.model();
    Details details = Details.of(replica, writer.applicationVersion());
    if (model.hasRows()) {
      Head head = Head.of(replica);
      return new RowSnapshots(worker, layers)
          .save(replica, writer)
          .compose(saved -> saveDetails(details, writer))
          .compose(saved -> saveHead(head, writer));
    }
    Future<Void> saved =
        Objects.requireNonNull(model.save().apply(replica.state(), writer), "save returned null");
    return pausing
        .run(() -> Head.of(replica))
        .compose(head -> saved.compose(done -> saveRest(head, details, writer)));
  }

  private Future<Void> saveRest(Head head, Details details, SnapshotWriter writer) {
    Future<Void> detailsSaved =
        !ModelCapability.MODEL_FILE.isIn(details.formatVersion())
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
   */
  Future<Replica<?>> load(Model<?> model, SnapshotReader reader) {
    if (reader.files().contains(JsonState.FILE)) {
      return Future.failedFuture(
          new Thrown.Redacted(
              format(
                  "the snapshot at log index %d has a JSON state (%s), which this release cannot load; the data is unchanged: %s",
                  reader.lastIndex(), JsonState.FILE, JsonState.STEPS),
              null));
    } else if (!reader.files().contains(SnapshotFiles.HEAD_FILE)) {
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
                    .compose(details -> rehearseAndLoad(model, head, details, reader)));
  }

  private Future<Details> readDetails(SnapshotReader reader) {
    return reader.files().contains(SnapshotFiles.MODEL_FILE)
        ? collect(reader, SnapshotFiles.MODEL_FILE)
            .compose(file -> worker.run(() -> Details.read(file)))
        : Future.succeededFuture(Details.NONE);
  }

  private Future<Replica<?>> rehearseAndLoad(
      Model<?> model, Head head, Details details, SnapshotReader reader) {
    Model<?> running = model.at(details.groupVersion());
    Future<?> rehearsed =
        running == model
            ? Future.succeededFuture()
            : load(running, head, details, reader).compose(old -> rehearse(model, old));
    return rehearsed.compose(done -> load(running, head, details, reader));
  }

  private Future<Void> rehearse(Model<?> model, Replica<?> copy) {
    return worker.run(
        () -> {
          Conversion.rehearse(model, copy);
          return null;
        });
  }

  private <S> Future<Replica<?>> load(
      Model<S> model, Head head, Details details, SnapshotReader reader) {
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
    return loadState(model, head.version(), reader, timers::add)
        .compose(
            state ->
                worker.run(
                    () -> {
                      SnapshotFiles.requireTimers(model, timers);
                      return SnapshotFiles.restore(state, head, details, timers);
                    }));
  }

  private <S> Future<Replica.State<S>> loadState(
      Model<S> model, int writtenBy, SnapshotReader reader, Consumer<Timer> timers) {
    boolean hasRows = reader.files().contains(RowIndex.FILE);
    if (hasRows && model.hasRows()) {
      return new RowSnapshots(worker, layers)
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
    return model
        .load()
        .apply(new OwnFiles(reader))
        .map(own -> Objects.requireNonNull(own, "load returned no state"))
        .compose(loaded -> worker.run(() -> model.prepared(loaded)));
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
