package io.vertxraft.testkit.impl.run;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.client.JoinedBuffers;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimContext;
import io.vertxraft.testkit.impl.sim.SimReply;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Adds a client that breaks chains of evaluations. It sends bursts in sessions that expire or are
 * closed meanwhile, with duplicates, several commands in one entry, and commands without a session.
 */
final class EvaluationWorkload extends KeyValueWorkload {
  private static final int CLIENT = -4;

  /** An otherwise unused counter, so that no history has to explain it. */
  private static final int KEY = (3 << 28) + 8;

  private static final long PAUSE_NANOS_MEAN = 700_000_000;
  private static final long NANOS_PER_MS = 1_000_000;
  private static final int REQUESTS = 5;

  private final SimCluster cluster;
  private final EvaluatedEntries entries;
  private final SimContext context;
  private final SimRandom random;
  private long commands;
  private boolean isSending;

  EvaluationWorkload(SimCluster cluster, EvaluatedEntries entries) {
    super(cluster);
    this.cluster = cluster;
    this.entries = entries;
    this.context = cluster.world().clientContext("short sessions");
    this.random = cluster.world().loop().random("short sessions");
  }

  @Override
  public void start(double commandsPerSecond) {
    super.start(commandsPerSecond);
    if (!isSending) {
      isSending = true;
      openSession();
    }
  }

  @Override
  public void pause() {
    super.pause();
    isSending = false;
  }

  @Override
  public void stop() {
    super.stop();
    isSending = false;
  }

  private void openSession() {
    if (isSending) {
      long keptMs = Swarm.magnitude(random, 5, 200);
      send(1, ClientRequest.openSession(keptMs, 0), id -> burst(id.getLong(0), keptMs));
      context.after(1 + random.exponential(PAUSE_NANOS_MEAN), this::openSession);
    }
  }

  private void burst(long session, long keptMs) {
    long at = 1 + random.below(keptMs * NANOS_PER_MS);
    for (int sequence = 1; sequence <= REQUESTS; sequence++) {
      at += random.exponential(NANOS_PER_MS);
      if (random.chance(0.1)) {
        send(at, ClientRequest.closeSession(session, 0), closed -> {});
      }
      if (random.chance(0.3)) {
        sendCommands(at, 0, 0);
      } else {
        sendCommands(at, session, sequence);
      }
    }
  }

  private void sendCommands(long afterNanos, long session, long sequence) {
    List<Buffer> all = Stream.generate(this::command).limit(random.between(1, 3)).toList();
    boolean several = all.size() > 1;
    Buffer body = several ? JoinedBuffers.of(all) : all.get(0);
    ClientRequest request =
        ClientRequest.commands(several, session, sequence, Math.min(1, sequence), 0, body);
    Consumer<Buffer> check =
        reply -> {
          List<Buffer> replies = several ? JoinedBuffers.split(reply) : List.of(reply);
          for (int i = 0; i < all.size(); i++) {
            entries.replied(
                ChainHash.bytes(all.get(i).getBytes()), SimReply.decode(replies.get(i)));
          }
        };
    send(afterNanos, request, check);
    if (session != 0 && random.chance(0.3)) {
      send(afterNanos + random.exponential(10 * NANOS_PER_MS), request, check);
    }
  }

  private Buffer command() {
    // The time keeps the commands of a successor group distinct from those that it inherits.
    long now = cluster.world().loop().nowNanos();
    return new SimCommand(SimCommand.Operation.ADD, CLIENT, ++commands, KEY, 1, now, 0).encode();
  }

  private void send(long afterNanos, ClientRequest request, Consumer<Buffer> onReply) {
    context.after(
        afterNanos,
        () -> {
          SimNode leader = cluster.leader();
          if (isSending && leader != null && cluster.target(leader.nodeId()) != null) {
            leader
                .runtime()
                .serve(request)
                .onSuccess(
                    reply -> {
                      if (reply.outcome() == ClientReply.Outcome.OK) {
                        onReply.accept(reply.body());
                      }
                    });
          }
        });
  }
}
