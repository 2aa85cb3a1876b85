package io.vertxraft.tools.verification.host;

import io.vertx.core.AsyncResult;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.linearizability.CheckResult;
import io.vertxraft.testkit.linearizability.CounterModel;
import io.vertxraft.testkit.linearizability.LinearizabilityChecker;
import io.vertxraft.testkit.linearizability.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Checks the calls of each group for linearizability, as a counter. */
final class CallHistory {
  private static final String LINEARIZABILITY = "L1";

  private static final class Call {
    private String groupId;

    /** Null for a read. */
    private Buffer command;

    private long calledAt;
    private long returnedAt = Operation.UNKNOWN;
    private Tally.Reply reply;
  }

  private final SimHosts hosts;
  private final Set<Call> calls = new LinkedHashSet<>();

  CallHistory(SimHosts hosts) {
    this.hosts = hosts;
  }

  /** Records a command, or a read if it is null, and returns the receiver of its outcome. */
  Handler<AsyncResult<Buffer>> begin(String groupId, Buffer command) {
    Call call = new Call();
    call.groupId = groupId;
    call.command = command;
    call.calledAt = hosts.loop().nowNanos();
    calls.add(call);
    return outcome -> {
      if (outcome.succeeded()) {
        call.reply = Tally.Reply.of(outcome.result());
        call.returnedAt = hosts.loop().nowNanos();
      } else if (outcome.cause() instanceof Rejected) {
        calls.remove(call);
      }
    };
  }

  void check() {
    List<Operation<CounterModel.Input, Long>> operations = new ArrayList<>();
    List<Long> positions = new ArrayList<>();
    for (Call call : calls) {
      for (GroupHistory group : hosts.oracles().histories(call.groupId)) {
        long index = indexIn(group, call);
        if (index >= 0) {
          boolean isRead = call.command == null;
          operations.add(
              new Operation<>(
                  positions.size(),
                  group.toString(),
                  isRead ? new CounterModel.Read() : new CounterModel.Add(1),
                  call.reply == null ? null : call.reply.count(),
                  call.calledAt,
                  call.returnedAt));
          positions.add(2 * index + (isRead ? 1 : 0));
        }
      }
    }
    CheckResult result =
        new LinearizabilityChecker()
            .order(operation -> positions.get(operation.client()))
            .add(new CounterModel(), operations)
            .check();
    if (!result.ok()) {
      throw hosts.violation(LINEARIZABILITY, result.report());
    }
  }

  /**
   * Returns the log index of a call, or -1 if it has not reached this one of the groups with its
   * id.
   */
  private long indexIn(GroupHistory group, Call call) {
    if (call.reply != null) {
      return hosts.oracles().history(call.groupId, call.reply.identity()) == group
          ? call.reply.index()
          : -1;
    }
    return call.command == null ? -1 : group.indexOf(ChainHash.bytes(call.command.getBytes()));
  }
}
