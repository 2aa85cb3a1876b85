package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.Renames;
import io.vertxraft.leveldb.impl.directory.RestoreNote;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The file that marks a data directory as sharded. It is written before the storage creates
 * anything, so a directory with data and without it is unsharded, unless a restore has left its
 * {@link RestoreNote}. All methods block.
 */
record LayoutFile(Path directory) {
  static final String NAME = "shards.json";

  private static final String COPY_KEYS =
      "or copy the keys into a new cluster through the HTTP API";

  /**
   * Checks that the directory may be used without {@code --shards}.
   *
   * @throws IllegalStateException if it is sharded
   */
  void requireUnsharded() throws IOException {
    ShardLayout stored = read();
    if (stored != null) {
      throw refusal(
          format(
              "it is sharded, but --shards is not set; start with --shards %d, or use another directory",
              stored.shards()));
    }
  }

  /**
   * Returns the layout to start with, and marks a new directory as sharded.
   *
   * @param wanted the configured counts
   * @throws IllegalStateException if the directory does not fit; nothing has been changed
   */
  ShardLayout open(ShardLayout wanted) throws IOException {
    ShardLayout stored = read();
    if (stored == null) {
      if (Stream.of("identity.json", "identity.json.copy", "db")
          .anyMatch(name -> Files.exists(directory.resolve(name)))) {
        throw refusal(
            format(
                "it holds an unsharded store, but --shards is %d; start without --shards, %s",
                wanted.shards(), COPY_KEYS));
      }
      DataDirectory.createDurably(directory.toAbsolutePath(), DataDirectory::sync);
      write(wanted);
    }
    if (stored == null || stored.phase() == Phase.NEW) {
      return wanted;
    }
    if (stored.shards() != wanted.shards()) {
      throw refusal(
          format(
              "its cluster has %d shards, but --shards is %d, and the count cannot change; start with"
                  + " --shards %d, %s",
              stored.shards(), wanted.shards(), stored.shards(), COPY_KEYS));
    }
    if (!Files.exists(directory.resolve(NAME))) {
      write(stored);
    }
    return stored;
  }

  private ShardLayout read() throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.exists(file)) {
      return restored();
    }
    try {
      return ShardLayout.parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      throw refusal(
          format(
              "%s cannot be read: %s; copy the file from another node of the cluster",
              NAME, e.getMessage()));
    }
  }

  /** Returns the layout of the backup that the directory was restored from, or null. */
  private ShardLayout restored() throws IOException {
    RestoreNote note = RestoreNote.read(directory);
    if (note == null) {
      return null;
    }
    String program = note.source().program();
    if (!program.equals(KvProgram.NAME)) {
      throw refusal(
          format(
              "it was restored from a backup of %s; start that program, or use another directory",
              program));
    }
    return new ShardLayout(Phase.CREATED, note.source().shards(), note.replicas());
  }

  /** Replaces the file atomically and durably. */
  void write(ShardLayout layout) throws IOException {
    Path draft = directory.resolve(NAME + ".new");
    ByteBuffer content = StandardCharsets.UTF_8.encode(layout.toJson().encode() + "\n");
    try (FileChannel channel = FileChannel.open(draft, CREATE, TRUNCATE_EXISTING, WRITE)) {
      while (content.hasRemaining()) {
        channel.write(content);
      }
      channel.force(true);
    }
    Renames.atomically(draft, directory.resolve(NAME));
    DataDirectory.sync(directory);
  }

  private IllegalStateException refusal(String reason) {
    return new IllegalStateException(format("--data is '%s': %s", directory, reason));
  }
}
