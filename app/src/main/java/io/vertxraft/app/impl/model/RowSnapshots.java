package io.vertxraft.app.impl.model;

import io.vertx.core.Future;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.StateCapture;
import io.vertxraft.app.impl.state.StateLoad;
import io.vertxraft.impl.rows.EntryFiles;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RetainedRows;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.StoredTable;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/** Saves and loads the rows and timers of a row state, on the worker. */
record RowSnapshots(Worker worker, StateLayers layers) {
  /** Captures the replica before it returns, in constant time. */
  Future<Void> save(Replica<?> replica, SnapshotWriter writer) {
    Collection<Timer> timers = replica.timers().capture();
    StateCapture rows =
        new StateCapture(
            replica.managed(),
            timers.size(),
            timers.stream()
                .map(
                    timer ->
                        Map.entry(
                            new KeyBytes().add(timer.id()).toArray(), SnapshotFiles.toRow(timer)))
                .iterator());
    RetainedRows<ManagedState<?>>.Hold hold = replica.managed().readers().holdForSnapshot(writer);
    Future<Map<String, StoredTable>> layered =
        new LayerSnapshots(layers, worker).save(rows.layered(), writer);
    return EntryFiles.save(
            RowFiles.LAYOUT,
            rows,
            RowFiles::append,
            writer,
            slice ->
                worker
                    .runAside(slice::get)
                    .onSuccess(encoded -> hold.advance(encoded.bytes().length())))
        .compose(saved -> layered)
        .andThen(ended -> hold.release())
        .compose(files -> writer.write(RowIndex.FILE, rows.index(files).toBuffer()));
  }

  /** Reads one file at a time, and passes the timers to a consumer on the worker. */
  <S> Future<ManagedState<S>> load(
      Model<S> model, int writtenBy, SnapshotReader reader, Consumer<Timer> timers) {
    return reader
        .read(RowIndex.FILE)
        .map(RowIndex::parse)
        .compose(index -> read(index, new StateLoad<>(model.schema(), index), reader, timers))
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof StateLoad.Misfit
                        ? SnapshotFiles.misfit(model, writtenBy, cause.getMessage(), cause)
                        : cause));
  }

  private <S> Future<ManagedState<S>> read(
      RowIndex index, StateLoad<S> state, SnapshotReader reader, Consumer<Timer> timers) {
    RowFiles files =
        new RowFiles(
            index,
            (container, key, value) -> {
              if (container.name().equals(RowIndex.TIMERS)) {
                timers.accept(SnapshotFiles.timerOf(value));
              } else {
                state.row(container, key, value);
              }
            });
    Future<?> read = new LayerSnapshots(layers, worker).load(index, reader, state);
    for (String name : RowFiles.among(reader.files())) {
      read =
          read.compose(previous -> reader.read(name))
              .compose(
                  file ->
                      worker.run(
                          () -> {
                            files.read(name, file.getBytes());
                            return null;
                          }));
    }
    return read.compose(
        last ->
            worker.run(
                () -> {
                  files.end();
                  return state.finish();
                }));
  }
}
