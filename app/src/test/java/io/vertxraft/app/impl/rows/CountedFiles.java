package io.vertxraft.app.impl.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.layers.HeapFiles;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Files on the heap that are counted, and that can fail. */
final class CountedFiles implements StateFiles {
  private final HeapFiles files = new HeapFiles();
  final Set<StateFile> existing = new HashSet<>();
  final List<IOException> reported = new ArrayList<>();
  int reads;

  /** The number of further operations that succeed before the disk is full. */
  int writesLeft = Integer.MAX_VALUE;

  /** The offset of a byte that reads of any file return inverted, or -1. */
  long corruptAt = -1;

  private void write() throws IOException {
    if (writesLeft-- <= 0) {
      throw new IOException("No space left on device");
    }
  }

  @Override
  public Output create() throws IOException {
    write();
    Output out = files.create();
    return new Output() {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        CountedFiles.this.write();
        out.write(bytes, from, length);
      }

      @Override
      public StateFile finish() throws IOException {
        CountedFiles.this.write();
        StateFile file = new File(out.finish());
        existing.add(file);
        return file;
      }

      @Override
      public void close() {}
    };
  }

  private final class File implements StateFile {
    private final StateFile content;

    File(StateFile content) {
      this.content = content;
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
      content.read(position, target);
      if (corruptAt >= position && corruptAt < position + target.length) {
        target[(int) (corruptAt - position)] ^= (byte) 0xff;
      }
    }

    @Override
    public void delete() {
      assertThat(existing.remove(this)).as("deleted only once").isTrue();
      content.delete();
    }
  }

  @Override
  public Future<Void> save(StateFile file, SnapshotWriter writer, String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<StateFile> load(SnapshotReader reader, String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<Void> whenWritable(IOException cause) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void unreadable(StateFile file, IOException cause) {
    reported.add(cause);
  }
}
