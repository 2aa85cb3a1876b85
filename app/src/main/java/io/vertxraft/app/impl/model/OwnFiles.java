package io.vertxraft.app.impl.model;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.SnapshotReader;
import java.util.List;

/**
 * A snapshot as a model's load function sees it. Such a function may read every listed file except
 * {@link SnapshotFiles#HEAD_FILE}, so no further file of the library is listed.
 */
record OwnFiles(SnapshotReader all) implements SnapshotReader {
  @Override
  public List<String> files() {
    return all.files().stream().filter(name -> !name.equals(SnapshotFiles.MODEL_FILE)).toList();
  }

  @Override
  public long lastIndex() {
    return all.lastIndex();
  }

  @Override
  public long lastTerm() {
    return all.lastTerm();
  }

  @Override
  public long skippedIndexes() {
    return all.skippedIndexes();
  }

  @Override
  public long bytes(String name) {
    return all.bytes(name);
  }

  @Override
  public ReadStream<Buffer> file(String name) {
    return all.file(name);
  }

  @Override
  public Future<Buffer> read(String name) {
    return all.read(name);
  }
}
