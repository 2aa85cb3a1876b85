package io.vertxraft.testkit.impl.sim;

import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.linearizability.AppendListModel;
import io.vertxraft.testkit.linearizability.CheckResult;
import io.vertxraft.testkit.linearizability.CounterModel;
import io.vertxraft.testkit.linearizability.LinearizabilityChecker;
import io.vertxraft.testkit.linearizability.Operation;
import io.vertxraft.testkit.linearizability.RegisterModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Linearizability (L1): the clients' history is consistent with a single {@link SimStateMachine}
 * that executes one command at a time.
 */
public final class Linearizability {
  private final List<Operation<RegisterModel.Input<Long>, Object>> registers = new ArrayList<>();
  private final List<Operation<AppendListModel.Input<Long>, Object>> lists = new ArrayList<>();
  private final List<Operation<CounterModel.Input, Long>> counters = new ArrayList<>();
  private final IdentityHashMap<Operation<?, ?>, ClientOperation> sources = new IdentityHashMap<>();

  private Linearizability() {}

  /** Checks the clients' history. Commands without an answer may have been applied or not. */
  public static CheckResult check(List<ClientOperation> history) {
    return check(history, operation -> false, null);
  }

  /**
   * Checks the clients' history.
   *
   * @param neverCommitted selects the unanswered commands that certainly had no effect; it is not
   *     called for answered ones, so it cannot hide a response
   */
  public static CheckResult check(
      List<ClientOperation> history, Predicate<ClientOperation> neverCommitted) {
    return check(history, neverCommitted, null);
  }

  /**
   * Checks the clients' history faster by using the log. Unanswered commands that are not in it had
   * no effect, and if the log order explains the history, no other order is searched. Neither
   * shortcut can hide a response.
   */
  public static CheckResult check(List<ClientOperation> history, CommitLedger ledger) {
    Map<Long, Long> positions = positions(ledger);
    return check(
        history,
        notIn(ledger),
        operation -> positions.getOrDefault(operation.command().payloadHash(), -1L));
  }

  /**
   * Checks the clients' history with help.
   *
   * @param neverCommitted which of the commands without an answer certainly had no effect; not
   *     asked about others
   * @param position of each command in the log; null if it is not known
   */
  static CheckResult check(
      List<ClientOperation> history,
      Predicate<ClientOperation> neverCommitted,
      ToLongFunction<ClientOperation> position) {
    Linearizability split = new Linearizability();
    for (ClientOperation operation : history) {
      if (!operation.isLinearizable()) {
        continue;
      }
      switch (operation.outcome()) {
        case APPLIED -> split.add(operation);
        case PENDING, UNKNOWN, FATAL -> {
          if (!neverCommitted.test(operation)) {
            split.add(operation);
          }
        }
        case REJECTED -> {
          // It had no effect, so any operation that observed it is a violation.
        }
      }
    }
    LinearizabilityChecker checker =
        new LinearizabilityChecker()
            .add(new RegisterModel<>(0L), split.registers)
            .add(new AppendListModel<>(), split.lists)
            .add(new CounterModel(), split.counters);
    if (position != null) {
      checker.order(operation -> position.applyAsLong(split.sources.get(operation)));
    }
    return checker.check();
  }

  /** Returns the commands that are not among the committed ones of a run that is over. */
  public static Predicate<ClientOperation> notIn(CommitLedger ledger) {
    Map<Long, Long> positions = positions(ledger);
    return operation -> !positions.containsKey(operation.command().payloadHash());
  }

  /** Indexes of the committed commands, by what is in them. */
  private static Map<Long, Long> positions(CommitLedger ledger) {
    Map<Long, Long> positions = new HashMap<>();
    for (long index = ledger.next(ledger.startIndex());
        index <= ledger.lastIndex();
        index = ledger.next(index)) {
      if (ledger.isCommand(index)) {
        positions.put(ledger.payloadHashAt(index), index);
      }
    }
    return positions;
  }

  private void add(ClientOperation operation) {
    SimCommand command = operation.command();
    SimReply reply = operation.reply();
    switch (KeyModel.of(command.key())) {
      case REGISTER -> registers.add(seen(operation, ofRegister(command), valueOf(reply)));
      case LIST -> lists.add(seen(operation, ofList(command), ofList(command, reply)));
      case COUNTER -> counters.add(seen(operation, ofCounter(command), valueOf(reply)));
    }
  }

  private <I, O> Operation<I, O> seen(ClientOperation operation, I input, O output) {
    SimCommand command = operation.command();
    String key = Integer.toString(command.key());
    long called = operation.invokedNanos();
    Operation<I, O> seen =
        operation.reply() == null
            ? Operation.unknown(command.client(), key, input, called)
            : new Operation<>(
                command.client(), key, input, output, called, operation.completedNanos());
    sources.put(seen, operation);
    return seen;
  }

  private static RegisterModel.Input<Long> ofRegister(SimCommand command) {
    return switch (command.operation()) {
      case PUT -> new RegisterModel.GetAndSet<>(command.value());
      case CAS -> new RegisterModel.CompareAndExchange<>(command.expected(), command.value());
      case GET, APPEND, ADD -> new RegisterModel.Read<>();
    };
  }

  private static AppendListModel.Input<Long> ofList(SimCommand command) {
    return command.operation() == SimCommand.Operation.APPEND
        ? new AppendListModel.Append<>(command.value())
        : new AppendListModel.Read<>();
  }

  private static CounterModel.Input ofCounter(SimCommand command) {
    return command.operation() == SimCommand.Operation.ADD
        ? new CounterModel.Add(command.value())
        : new CounterModel.Read();
  }

  private static Long valueOf(SimReply reply) {
    return reply == null ? null : (Long) reply.value();
  }

  private static Object ofList(SimCommand command, SimReply reply) {
    if (reply == null) {
      return null;
    }
    return command.operation() == SimCommand.Operation.APPEND
        ? (Object) (int) reply.value()
        : reply.elements();
  }
}
