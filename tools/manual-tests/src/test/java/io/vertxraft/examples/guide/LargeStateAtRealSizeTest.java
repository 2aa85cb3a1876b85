package io.vertxraft.examples.guide;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.Write;
import io.vertxraft.examples.guide.OrdersGroup.Member;
import io.vertxraft.examples.guide.OrdersMember.Fill;
import io.vertxraft.examples.guide.OrdersMember.Order;
import io.vertxraft.examples.guide.OrdersMember.Pay;
import io.vertxraft.examples.guide.OrdersMember.Put;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FileSearch;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes outgrow their heap under load, and then pass through faults and operations. The
 * test's ledger counts the acknowledged payments. {@code large.heapMib} sets the heap, and {@code
 * large.heaps} the size of the state as a multiple of it.
 */
@Tag("long")
@EnabledIfSystemProperty(named = "size.commands", matches = "\\d+")
class LargeStateAtRealSizeTest {
  private static final System.Logger LOG = System.getLogger("large state");
  private static final long ORDER_BYTES = OrdersMember.NOTE_CHARS + 225;
  private static final int PER_WRITE = 100;
  private static final int PER_AUDIT = 50_000;
  private static final String WORKING = "working-files";
  private static final String MARK = "erase-me@example.org";
  private static final int CALLERS = 4;
  private static final long ORDERS =
      (Integer.getInteger("large.heaps", 2)
                  * ((long) OrdersGroup.HEAP_MIB << 20)
                  / ORDER_BYTES
                  / 1_000
              + 1)
          * 1_000;

  private final Vertx vertx = Vertx.vertx();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong acknowledged = new AtomicLong();

  /** The orders below this id exist. */
  private volatile long filled;

  private volatile boolean pays;
  private OrdersGroup group;
  private RemoteApp client;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private interface Phase {
    void run() throws Exception;
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    group.close();
    vertx.close().await();
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void noAcknowledgedWriteIsLost() throws Exception {
    group = new OrdersGroup(directory, "vertx-raft", "n1", "n2", "n3");
    Files.createFile(Files.createDirectories(group.members.get(0).data()).resolve("bootstrap"));
    for (Member each : group.members) {
      each.start();
    }
    client = RaftApp.connect(vertx, OrdersMember.FIRST, group.addresses());

    fill(PER_WRITE);
    apply(new Put(-1, new Order(MARK, -1, 0, MARK)));
    underLoad("growth", () -> fill(ORDERS * 3 / 4));
    underLoad("growth with a kill during a flush", this::growAndKillDuringAFlush);
    underLoad("a failover", this::failOver);
    underLoad("a wiped member", this::wipeAMember);
    underLoad("a damaged layer", this::damageALayer);
    underLoad("a new index", this::rollOutAnIndex);
    underLoad("a purge", this::purge);
    for (Member each : group.members) {
      audit(each);
      assertThat(each.call("customer/7")).isEqualTo(Long.toString(ORDERS / OrdersMember.CUSTOMERS));
    }
    timed("a backup and restore", this::restoreABackup);
  }

  private void timed(String name, Phase phase) throws Exception {
    long start = System.nanoTime();
    long before = acknowledged.get();
    phase.run();
    LOG.log(
        System.Logger.Level.INFO,
        format(
            "%s: %d s, %d payments",
            name,
            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
            acknowledged.get() - before));
  }

  private void underLoad(String name, Phase phase) throws Exception {
    pays = true;
    List<CompletableFuture<Void>> callers =
        IntStream.range(0, CALLERS)
            .mapToObj(
                seed ->
                    CompletableFuture.runAsync(
                        () -> pay(new Random(seed + acknowledged.get())), threads))
            .toList();
    timed(name, phase);
    pays = false;
    callers.forEach(CompletableFuture::join);
    assertThat(group.leader().call("payments")).isEqualTo(Long.toString(acknowledged.get()));
  }

  private void pay(Random random) {
    while (pays) {
      apply(new Pay(UUID.randomUUID(), random.nextLong(filled)));
      acknowledged.incrementAndGet();
      vertx.timer(20).await();
    }
  }

  /** Repeats a write until it is acknowledged. No refusal is expected, also none for the size. */
  private void apply(Write<Void> write) {
    while (true) {
      try {
        client.apply(write).await();
        return;
      } catch (RaftException e) {
        assertThat(e instanceof Rejected full && full.reason() == Rejected.Reason.STATE_FULL)
            .as(e.getMessage())
            .isFalse();
        LOG.log(System.Logger.Level.INFO, "repeating a write: " + e);
      }
    }
  }

  private void fill(long until) {
    Deque<CompletableFuture<Long>> inFlight = new ArrayDeque<>();
    for (long from = filled; from < until || !inFlight.isEmpty(); from += PER_WRITE) {
      Fill write = new Fill(from, from + PER_WRITE, OrdersMember.NOTE_CHARS);
      if (from < until) {
        inFlight.add(
            CompletableFuture.runAsync(() -> apply(write), threads).thenApply(done -> write.to()));
      }
      if (inFlight.size() == CALLERS || from >= until) {
        filled = inFlight.remove().join();
      }
    }
  }

  private void growAndKillDuringAFlush() throws Exception {
    Member victim = group.leader();
    CompletableFuture<Void> growth = CompletableFuture.runAsync(() -> fill(ORDERS), threads);
    Set<Path> known = Set.copyOf(victim.files(WORKING));
    victim.process.await(
        "a further file", OrdersGroup.PATIENCE, () -> !known.containsAll(victim.files(WORKING)));
    victim.process.close();
    victim.start();
    growth.join();
    victim.call("payments");
  }

  private void failOver() throws Exception {
    Member former = group.leader();
    former.process.close();
    group.leader();
    former.start();
    former.call("payments");
  }

  /** The second snapshot lets the members drop the log, so the files must be transferred. */
  private void wipeAMember() throws Exception {
    for (int round = 0; round < 2; round++) {
      for (Member each : group.members) {
        each.call("snapshot");
      }
    }
    Member victim = group.follower();
    victim.process.close();
    vertx.fileSystem().deleteRecursive(victim.data().toString()).await();
    victim.start();
    victim.call("payments");
    assertThat(victim.files("snapshots")).hasSizeGreaterThan(10);
  }

  /** All snapshots of the member share the damage. */
  private void damageALayer() throws Exception {
    Member victim = group.follower();
    victim.process.terminate();
    victim.process.awaitExit(Await.TIMEOUT);
    for (Path file : victim.files("snapshots")) {
      if (file.getFileName().toString().startsWith("raft-app-layer-")
          && Files.size(file) > 8 << 20) {
        try (FileChannel layer = FileChannel.open(file, StandardOpenOption.WRITE)) {
          layer.write(ByteBuffer.wrap("damage".getBytes(UTF_8)), layer.size() / 2);
        }
        break;
      }
    }
    victim.start();
    victim.process.awaitOutput("corrupt", OrdersGroup.PATIENCE);
    victim.call("payments");
  }

  private void rollOutAnIndex() throws Exception {
    for (Member each : group.members) {
      each.process.terminate();
      each.process.awaitExit(Await.TIMEOUT);
      each.start(2);
      each.call("customer/0");
    }
  }

  private void purge() throws Exception {
    assertThat(FileSearch.containing(group.members.get(0).data(), MARK)).isNotEmpty();
    apply(new Put(-1, null));
    group.raftctl("purge");
    for (Member each : group.members) {
      assertThat(FileSearch.containing(each.data(), MARK)).isEmpty();
    }
  }

  private void restoreABackup() throws Exception {
    group.raftctl("backup", "orders.zip");
    group.close();
    for (Member each : group.members) {
      vertx.fileSystem().deleteRecursive(each.data().toString()).await();
    }
    group = new OrdersGroup(directory, "restored", "n4", "n5", "n6");
    for (Member each : group.members) {
      group.raftctl(
          "restore",
          "orders.zip",
          each.id,
          "--cluster-id",
          "restored",
          "--node-id",
          each.id,
          "--member",
          "n4,n5,n6");
    }
    for (Member each : group.members) {
      each.start(2);
    }
    audit(group.members.get(0));
  }

  /** Reads all orders on a member. */
  private void audit(Member member) throws Exception {
    long orders = 0;
    long paid = 0;
    for (long from = 0; from < ORDERS; from += PER_AUDIT) {
      JsonArray sums = new JsonArray(member.call("audit/" + from + "/" + (from + PER_AUDIT)));
      orders += sums.getLong(0);
      paid += sums.getLong(1);
    }
    assertThat(orders).as("the orders on " + member.id).isEqualTo(ORDERS);
    assertThat(paid).as("the payments on " + member.id).isEqualTo(acknowledged.get());
  }
}
