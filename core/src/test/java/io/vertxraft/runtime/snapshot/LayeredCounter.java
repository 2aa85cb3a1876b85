package io.vertxraft.runtime.snapshot;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.layers.WorkingFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A counter whose snapshots also have layers, and whose reads of them fail on request. */
final class LayeredCounter extends DelegatingStateMachine implements LayeredState {
  final List<StateFile> layers = new ArrayList<>();
  StateFiles files;

  /** Whether batches fail after they have changed the state, until a load. */
  boolean isCorrupt;

  int failingLoads;
  int batches;

  /** A save waits for this. */
  Future<Void> flushed = Future.succeededFuture();

  LayeredCounter(StateMachine counter) {
    super(counter);
  }

  @Override
  public void storeIn(StateFiles own) {
    files = own;
  }

  @Override
  public void runOn(Context context) {}

  void addLayer(int seed, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    new Random(seed).nextBytes(content);
    try (StateFiles.Output out = files.create()) {
      out.write(content, 0, bytes);
      layers.add(out.finish());
    }
  }

  private <T> Future<T> failedRead() {
    IOException cause = new IOException("a block is corrupt");
    files.unreadable(layers.get(0), cause);
    return Future.failedFuture(new ReadFailure(cause));
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    batches++;
    Future<List<Buffer>> replies = super.apply(batch);
    return isCorrupt ? super.apply(batch).compose(twice -> failedRead()) : replies;
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return flushed.compose(done -> save(writer));
  }

  private Future<Void> save(SnapshotWriter writer) {
    List<Future<Void>> parts = new ArrayList<>(List.of(super.saveSnapshot(writer)));
    for (StateFile layer : layers) {
      parts.add(files.save(layer, writer, WorkingFiles.LAYER_PREFIX + parts.size()));
    }
    return Future.all(parts).mapEmpty();
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    layers.forEach(StateFile::delete);
    layers.clear();
    isCorrupt = false;
    List<Future<StateFile>> loaded =
        reader.files().stream()
            .filter(name -> name.startsWith(WorkingFiles.LAYER_PREFIX))
            .map(name -> files.load(reader, name).onSuccess(layers::add))
            .toList();
    return Future.all(loaded)
        .compose(all -> failingLoads-- > 0 ? failLoad() : super.loadSnapshot(reader));
  }

  /** Forgets the files without deleting them. */
  private Future<Void> failLoad() {
    Future<Void> failure = failedRead();
    layers.clear();
    return failure;
  }
}
