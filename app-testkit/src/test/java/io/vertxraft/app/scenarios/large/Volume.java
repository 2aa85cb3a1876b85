package io.vertxraft.app.scenarios.large;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.layers.HeapFiles;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The files of one member, on a disk that can be full or unreadable. */
final class Volume implements StateFiles {
  private final HeapFiles heap = new HeapFiles();
  final Set<File> existing = new HashSet<>();
  int written;
  int reads;
  boolean isUnreadable;
  boolean isReported;

  /** Pending while the disk is full. */
  Promise<Void> space;

  final class File implements StateFile {
    private final StateFile content;

    File(StateFile content) {
      this.content = content;
      existing.add(this);
    }

    @Override
    public long bytes() {
      return content.bytes();
    }

    @Override
    public String sha256() {
      return content.sha256();
    }

    @Override
    public void read(long position, byte[] target) throws IOException {
      reads++;
      if (isUnreadable) {
        throw new IOException("Input/output error");
      }
      content.read(position, target);
    }

    @Override
    public void delete() {
      assertThat(existing.remove(this)).as("deleted only once").isTrue();
      content.delete();
    }
  }

  List<String> hashes() {
    return existing.stream().map(File::sha256).sorted().toList();
  }

  @Override
  public Output create() throws IOException {
    if (space != null && !space.future().isComplete()) {
      throw new IOException("No space left on device");
    }
    Output out = heap.create();
    return new Output() {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        out.write(bytes, from, length);
      }

      @Override
      public StateFile finish() throws IOException {
        written++;
        return new File(out.finish());
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Future<Void> save(StateFile file, SnapshotWriter writer, String name) {
    return heap.save(((File) file).content, writer, name);
  }

  @Override
  public Future<StateFile> load(SnapshotReader reader, String name) {
    return heap.load(reader, name).map(File::new);
  }

  @Override
  public Future<Void> whenWritable(IOException cause) {
    return space.future();
  }

  @Override
  public void unreadable(StateFile file, IOException cause) {
    isReported = true;
  }
}
