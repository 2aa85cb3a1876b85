package io.vertxraft;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.util.List;
import java.util.Objects;

/**
 * Reads a verified snapshot in {@link StateMachine#loadSnapshot}. Use it on the state machine's
 * context, where its futures complete and its handlers run.
 *
 * <p>Use {@link #load(Parser)} for state that fits in memory. The load fails at once, and the
 * member with it, if a read fails or if a handler of one of this reader's futures or streams
 * throws. Exceptions in other callbacks, such as timers or handlers of other futures, must be
 * passed to the future that {@code loadSnapshot} returns.
 *
 * <p>A file can become corrupt after verification, so its checksum is checked again when it has
 * been read to the end. On a mismatch {@link #read} fails, and a stream fails instead of emitting
 * its last chunk; earlier chunks may have been corrupt. The rest of a partly read file is checked
 * when {@code loadSnapshot} completes. Any mismatch fails the load and the member. A state machine
 * with durable state must therefore read its files to the end before it persists the state.
 */
public interface SnapshotReader {
  /** Returns the index of the last log entry that the snapshot includes. */
  long lastIndex();

  /** Returns the term of that entry. */
  long lastTerm();

  /**
   * Returns how many log indexes the group has skipped between the state in the files and {@link
   * #lastIndex()}. That is 0, except in the first snapshot after a restore or a forced recovery,
   * where it exceeds the number of commands that can have been lost. A state machine that issues
   * ids or versions from a counter of its own adds it to that counter, so that none is issued
   * twice; see also {@link io.vertxraft.protocol.IndexGap#counterFloor}.
   */
  default long skippedIndexes() {
    return 0;
  }

  /** Returns the names of all files, in creation order. */
  List<String> files();

  /**
   * Returns the length of a file in bytes.
   *
   * @throws IllegalArgumentException if there is no such file
   */
  long bytes(String file);

  /**
   * Streams a file in chunks, from the beginning. The stream is paused until it has a handler.
   *
   * @throws IllegalArgumentException if there is no such file
   */
  ReadStream<Buffer> file(String name);

  /**
   * Reads a whole file into memory.
   *
   * @throws IllegalArgumentException if there is no such file, or it is larger than 2 GiB
   */
  Future<Buffer> read(String name);

  /** Reads the state that {@link SnapshotWriter#write(Buffer)} wrote. */
  default Future<Buffer> read() {
    return read(SnapshotWriter.STATE_FILE);
  }

  /**
   * Reads the state that {@link SnapshotWriter#write(Buffer)} wrote and passes it to a parser.
   *
   * <pre>{@code
   * public Future<Void> loadSnapshot(SnapshotReader reader) {
   *   return reader.load(state -> count = state.getLong(0));
   * }
   * }</pre>
   *
   * @return succeeds when the parser has returned; fails if the read fails or the parser throws
   */
  default Future<Void> load(Parser parser) {
    return load(SnapshotWriter.STATE_FILE, parser);
  }

  /**
   * Reads a whole file and passes it to a parser.
   *
   * @return succeeds when the parser has returned; fails if the read fails or the parser throws
   * @throws IllegalArgumentException if there is no such file, or it has more than 2 GiB
   */
  default Future<Void> load(String name, Parser parser) {
    Objects.requireNonNull(parser, "parser");
    return read(name)
        .compose(
            content -> {
              try {
                parser.parse(content);
                return Future.succeededFuture();
              } catch (Exception e) {
                return Future.failedFuture(e);
              }
            });
  }

  /** Restores state from the content of a snapshot file, synchronously. */
  @FunctionalInterface
  interface Parser {
    /**
     * Parses the content and replaces the state with it.
     *
     * @throws Exception if the content is not valid, which fails the load
     */
    void parse(Buffer content) throws Exception;
  }
}
