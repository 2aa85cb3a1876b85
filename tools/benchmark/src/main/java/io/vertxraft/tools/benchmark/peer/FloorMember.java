package io.vertxraft.tools.benchmark.peer;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The syncs and messages of replication, without a library. Each member has one thread. The first
 * sends a batch to the others and syncs it, and completes it when one of them has synced it too.
 */
public final class FloorMember implements RaftMember {
  /** A batch begins with its bytes and its number of commands. */
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  private static final long REDIAL_MILLIS = 50;

  private record Command(byte[] bytes, Completion completion) {}

  private final MemberSetup setup;
  private final FloorLog log;
  private final ByteBuffer batch = FloorLog.newBatch();
  private final ByteBuffer acknowledgements = ByteBuffer.allocateDirect(1_024);
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final Queue<Command> waiting = new ArrayDeque<>();
  private final AtomicLong applied = new AtomicLong();
  private final Thread thread = new Thread(this::run, "floor");
  private volatile boolean isLeading;

  /** Starts a member. */
  public FloorMember(MemberSetup setup) throws IOException {
    this.setup = setup;
    this.log = new FloorLog(setup.directory().resolve("log"));
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    try {
      if (setup.self() == 0) {
        lead();
      } else {
        follow();
      }
    } catch (IOException | InterruptedException ended) {
      isLeading = false;
      System.err.println("the member has ended: " + ended);
    }
  }

  private void follow() throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open().bind(address(setup.listenPort()));
        SocketChannel leader = server.accept()) {
      leader.setOption(StandardSocketOptions.TCP_NODELAY, true);
      while (true) {
        receive(leader, batch.clear().limit(HEADER_BYTES));
        receive(leader, batch.limit(batch.getInt(0)));
        log.append(batch, batch.limit());
        leader.write(acknowledgements.clear().limit(1));
        applied.addAndGet(batch.getInt(Integer.BYTES));
      }
    }
  }

  private static void receive(SocketChannel from, ByteBuffer into) throws IOException {
    while (into.hasRemaining()) {
      if (from.read(into) < 0) {
        throw new EOFException("the leader has closed its connection");
      }
    }
  }

  private void lead() throws IOException, InterruptedException {
    try (Selector followers = Selector.open()) {
      for (int port : setup.ports().subList(1, setup.ports().size())) {
        connect(port).register(followers, SelectionKey.OP_READ, new AtomicLong());
      }
      isLeading = true;
      List<Completion> sent = new ArrayList<>();
      for (long batches = 1; ; batches++) {
        while (waiting.isEmpty() || !tasks.isEmpty()) {
          tasks.take().run();
        }
        int bytes = fillBatch(sent);
        for (SelectionKey follower : followers.keys()) {
          send((SocketChannel) follower.channel(), batch.clear().limit(bytes));
        }
        log.append(batch, bytes);
        awaitFollower(followers, batches);
        applied.addAndGet(sent.size());
        sent.forEach(completion -> completion.done(null));
        sent.clear();
      }
    }
  }

  private static SocketChannel connect(int port) throws IOException, InterruptedException {
    while (true) {
      try {
        SocketChannel follower = SocketChannel.open(address(port));
        follower.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        return follower;
      } catch (ConnectException notListeningYet) {
        TimeUnit.MILLISECONDS.sleep(REDIAL_MILLIS);
      }
    }
  }

  private static InetSocketAddress address(int port) {
    return new InetSocketAddress(MemberSetup.HOST, port);
  }

  /** Moves the waiting commands that fit into the batch, and returns its bytes. */
  private int fillBatch(List<Completion> taken) {
    batch.clear().limit(FloorLog.BATCH_BYTES_MAX).position(HEADER_BYTES);
    while (!waiting.isEmpty() && waiting.peek().bytes().length <= batch.remaining()) {
      Command command = waiting.remove();
      batch.put(command.bytes());
      taken.add(command.completion());
    }
    return batch.putInt(0, batch.position()).putInt(Integer.BYTES, taken.size()).position();
  }

  @SuppressWarnings("ThreadPriorityCheck") // Sleeping would add latency to the floor.
  private static void send(SocketChannel to, ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      if (to.write(bytes) == 0) {
        Thread.yield();
      }
    }
  }

  /** Waits until a follower has acknowledged this many batches, each with one byte. */
  private void awaitFollower(Selector followers, long batches) throws IOException {
    long most = 0;
    while (most < batches) {
      followers.select();
      for (SelectionKey follower : followers.selectedKeys()) {
        int read = ((SocketChannel) follower.channel()).read(acknowledgements.clear());
        if (read < 0) {
          throw new EOFException("a follower has closed its connection");
        }
        most = Math.max(most, ((AtomicLong) follower.attachment()).addAndGet(read));
      }
      followers.selectedKeys().clear();
    }
  }

  @Override
  public boolean isLeader() {
    return isLeading;
  }

  @Override
  public void apply(byte[] command, Completion completion) {
    waiting.add(new Command(command, completion));
  }

  @Override
  public Executor loadExecutor() {
    return tasks::add;
  }

  @Override
  public long applied() {
    return applied.get();
  }
}
