package io.vertxraft.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Balances in RocksDB, with the index of the last command in the same write. */
class Database implements AutoCloseable {
  private static final Codec<Deposit> DEPOSITS = Codec.json(Deposit.class);

  /** No account has a name of two lines. */
  private static final byte[] LAST_INDEX = "last\nindex".getBytes(UTF_8);

  private final Path directory;
  private final Path data;
  private RocksDB db;
  private int replaced;

  Database(Path directory) {
    this.directory = directory;
    this.data = directory.resolve("data");
    calling(
        () -> {
          Files.createDirectories(directory);
          db = RocksDB.open(data.toString());
          return null;
        });
  }

  /** How often all of it was replaced by a snapshot. */
  int replaced() {
    return replaced;
  }

  Future<List<Buffer>> write(List<Command> batch, long index) {
    return calling(
        () -> {
          List<Buffer> replies = new ArrayList<>(batch.size());
          Map<String, Long> balances = new HashMap<>();
          try (WriteBatch changes = new WriteBatch();
              WriteOptions options = new WriteOptions()) {
            for (Command command : batch) {
              replies.add(apply(command, balances));
            }
            for (Map.Entry<String, Long> balance : balances.entrySet()) {
              changes.put(balance.getKey().getBytes(UTF_8), bytes(balance.getValue()));
            }
            changes.put(LAST_INDEX, bytes(index));
            db.write(options, changes);
          }
          return Future.succeededFuture(replies);
        });
  }

  private Buffer apply(Command command, Map<String, Long> balances) throws RocksDBException {
    Deposit deposit;
    try {
      deposit = DEPOSITS.decode(command.payload());
    } catch (Exception e) {
      return Buffer.buffer("refused: " + e.getMessage());
    }
    Long before = balances.get(deposit.account());
    long balance =
        (before == null ? number(deposit.account().getBytes(UTF_8)) : before) + deposit.amount();
    balances.put(deposit.account(), balance);
    return Buffer.buffer(bytes(balance));
  }

  Future<Long> lastIndex() {
    return calling(() -> Future.succeededFuture(number(LAST_INDEX)));
  }

  /** A directory with hard links to the files of this moment. */
  String checkpoint() {
    return calling(
        () -> {
          Path checkpoint = directory.resolve("checkpoint-" + UUID.randomUUID());
          try (Checkpoint links = Checkpoint.create(db)) {
            links.createCheckpoint(checkpoint.toString());
          }
          return checkpoint.toString();
        });
  }

  String emptyDirectory() {
    return calling(() -> Files.createTempDirectory(directory, "incoming").toString());
  }

  /** Opens the files in a directory in place of what there is. */
  Future<Void> replaceBy(String incoming, long index) {
    return calling(
        () -> {
          try (RocksDB next = RocksDB.open(incoming);
              WriteOptions synced = new WriteOptions().setSync(true)) {
            next.put(synced, LAST_INDEX, bytes(index));
          }
          db.close();
          // A crash between the two leaves nothing, and the next start loads the snapshot again.
          Files.move(data, Files.createTempDirectory(directory, "old").resolve("data"));
          Files.move(Path.of(incoming), data);
          db = RocksDB.open(data.toString());
          replaced++;
          return Future.succeededFuture();
        });
  }

  private long number(byte[] key) throws RocksDBException {
    byte[] value = db.get(key);
    return value == null ? 0 : Buffer.buffer(value).getLong(0);
  }

  private static byte[] bytes(long number) {
    return Buffer.buffer().appendLong(number).getBytes();
  }

  @Override
  public void close() {
    db.close();
  }

  private interface Call<T> {
    T run() throws IOException, RocksDBException;
  }

  private static <T> T calling(Call<T> call) {
    try {
      return call.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (RocksDBException e) {
      throw new IllegalStateException(e);
    }
  }
}
