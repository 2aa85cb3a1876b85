package io.vertxraft.impl.layers;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.bytes.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** The files of a state whose storage has none: in tests, and in a storage of the application. */
public final class HeapFiles implements StateFiles {
  private static final class File implements StateFile {
    private final int bytes;
    private final String sha256;

    /** Null once it is deleted. */
    private volatile byte[] content;

    File(byte[] content) {
      this.bytes = content.length;
      this.sha256 = Digests.sha256Hex(content);
      this.content = content;
    }

    @Override
    public long bytes() {
      return bytes;
    }

    @Override
    public String sha256() {
      return sha256;
    }

    @Override
    public void read(long position, byte[] target) throws IOException {
      byte[] all = content;
      if (all == null) {
        throw new IOException("the file has been deleted");
      }
      System.arraycopy(all, (int) position, target, 0, target.length);
    }

    @Override
    public void delete() {
      content = null;
    }
  }

  /** Returns a file that takes over an array. */
  public static StateFile fileOf(byte[] content) {
    return new File(content);
  }

  @Override
  public Output create() {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    return new Output() {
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
  public Future<Void> save(StateFile file, SnapshotWriter writer, String name) {
    return writer.write(name, Buffer.buffer(((File) file).content));
  }

  @Override
  public Future<StateFile> load(SnapshotReader reader, String name) {
    return reader.read(name).map(content -> new File(content.getBytes()));
  }

  @Override
  public Future<Void> whenWritable(IOException cause) {
    return Future.failedFuture(cause);
  }

  /** The failed read ends the state machine's call, and with it the member. */
  @Override
  public void unreadable(StateFile file, IOException cause) {}
}
