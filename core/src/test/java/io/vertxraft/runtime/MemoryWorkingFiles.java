package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StoredSnapshot;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The working files of {@link MemorySnapshots}. They are copied, but count as shared. */
public final class MemoryWorkingFiles implements WorkingFiles {
  public final Set<StateFile> present = new LinkedHashSet<>();

  /** Gives the outcome of each verification. */
  public Supplier<Future<Boolean>> verification = () -> Future.succeededFuture(false);

  /** Completes when the next file may be saved. */
  public Supplier<Future<Void>> saveDelay = Future::succeededFuture;

  public Consumer<Throwable> corruptionHandler;
  public boolean distrustsSnapshots;

  private final class File implements StateFile {
    private final byte[] content;

    File(byte[] content) {
      this.content = content;
      present.add(this);
    }

    @Override
    public long bytes() {
      return content.length;
    }

    @Override
    public String sha256() {
      return Digests.sha256Hex(content);
    }

    @Override
    public void read(long position, byte[] target) {
      System.arraycopy(content, (int) position, target, 0, target.length);
    }

    @Override
    public void delete() {
      present.remove(this);
    }
  }

  @Override
  public StateFiles.Output create() {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    return new StateFiles.Output() {
      @Override
      public void write(byte[] bytes, int from, int length) {
        content.write(bytes, from, length);
      }

      @Override
      public StateFile finish() {
        return new File(content.toByteArray());
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Future<Void> save(StateFile file, SnapshotDraft draft, String name) {
    return saveDelay
        .get()
        .compose(due -> draft.append(name, SnapshotChunk.of(Buffer.buffer(((File) file).content))));
  }

  @Override
  public Future<StateFile> load(StoredSnapshot snapshot, SnapshotFile file) {
    return snapshot
        .read(file.name(), 0, (int) file.bytes(), false)
        .map(chunk -> new File(chunk.content().getBytes()));
  }

  @Override
  public long unsharedBytes(SnapshotManifest snapshot) {
    return WorkingFiles.bytesBeyond(checksums(), snapshot);
  }

  @Override
  public Set<String> checksums() {
    return present.stream().map(StateFile::sha256).collect(Collectors.toSet());
  }

  @Override
  public Future<Boolean> verifyNext() {
    return verification.get();
  }

  @Override
  public void distrustSnapshots() {
    distrustsSnapshots = true;
  }

  @Override
  public void corruptionHandler(Consumer<Throwable> handler) {
    corruptionHandler = handler;
  }
}
