package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.Message;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All oracles of one run. The simulation calls {@link #afterStep} after each event. The other
 * methods may be called during an event. A violation found there is thrown by the next {@link
 * #afterStep}, because futures swallow the exceptions of their callbacks.
 */
public final class OracleSuite implements OracleContext {
  /** The names of the {@link Oracle} methods that a class overrides. */
  private static final ClassValue<Set<String>> USED =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> rule) {
          return Arrays.stream(rule.getMethods())
              .filter(method -> method.getDeclaringClass() != Oracle.class)
              .map(Method::getName)
              .collect(Collectors.toUnmodifiableSet());
        }
      };

  private final long seed;
  private final LongSupplier nowNanos;
  private final List<NodeProbe> nodes;
  private final CommitLedger ledger = new CommitLedger();
  private final List<Oracle> oracles = new ArrayList<>();
  private final List<DiskOracle> diskOracles = new ArrayList<>();

  /** The oracles that subscribe to each frequent event; most events concern only a few. */
  private Oracle[] ofSteps = {};

  private Oracle[] ofTurns = {};
  private Oracle[] ofMessages = {};
  private Oracle[] ofCommands = {};

  /** The only oracles that check a node with a foreign directory. */
  private final Oracle[] ofStrangers = {new StrangersApart(this)};

  private Configuration configuration;
  private Violation found;

  /**
   * A suite without rules.
   *
   * @param seed seed of the run, for reports
   * @param nowNanos virtual time, for reports
   * @param nodes all nodes of the run
   * @param configuration the configuration in force
   */
  public OracleSuite(
      long seed, LongSupplier nowNanos, List<NodeProbe> nodes, Configuration configuration) {
    this.seed = seed;
    this.nowNanos = nowNanos;
    this.nodes = List.copyOf(nodes);
    this.configuration = configuration;
  }

  /** Adds all rules of this package. */
  public OracleSuite addAll() {
    return addAll(oracle -> true);
  }

  /** Adds the oracles of this package that match a predicate. */
  OracleSuite addAll(Predicate<Oracle> wanted) {
    addRules();
    oracles.removeIf(wanted.negate());
    diskOracles.removeIf(wanted.negate());
    sortOut();
    return this;
  }

  private OracleSuite addRules() {
    OneVotePerTerm votes = new OneVotePerTerm(this);
    return add(new ElectionSafety(this))
        .add(votes)
        .add(new ElectedByMajority(this, votes))
        .add(new LeaderAppendOnly(this))
        .add(new LogMatching(this))
        .add(new LeaderCompleteness(this))
        // Fills the ledger: before the rules that read what the same step committed.
        .add(new CommitSafety(this))
        .add(new MembershipInForce(this))
        .add(new ReplicationKnown(this))
        .add(new StateMachineSafety(this))
        .add(new AckDurability(this))
        .add(new HardStateMonotone(this))
        .add(new DurableBeforeSend(this))
        .add(new DurableKnown(this))
        .add(new Bounds(this))
        .add(new LeaseExclusivity(this))
        .add(new SnapshotContent(this))
        .add(new SkippedEntries(this))
        .add(new KeptState(this))
        .add(new RebuildableDisk(this))
        .add(new InstallLoop(this))
        .add(new ContinuedState(this))
        .add(new ReplicaEquality(this));
  }

  /** Adds a rule. */
  public OracleSuite add(Oracle oracle) {
    oracles.add(oracle);
    if (oracle instanceof DiskOracle diskOracle) {
      diskOracles.add(diskOracle);
    }
    sortOut();
    return this;
  }

  private void sortOut() {
    ofSteps = having("afterStep");
    ofTurns = having("afterTurn");
    ofMessages = having("sent");
    ofCommands = having("applied");
  }

  private Oracle[] having(String method) {
    return oracles.stream()
        .filter(oracle -> USED.get(oracle.getClass()).contains(method))
        .toArray(Oracle[]::new);
  }

  /** Returns the probe of a node. */
  public NodeProbe node(String nodeId) {
    for (int i = 0; i < nodes.size(); i++) {
      if (nodes.get(i).nodeId().equals(nodeId)) {
        return nodes.get(i);
      }
    }
    throw new IllegalArgumentException("there is no node '" + nodeId + "'");
  }

  /** Sets the configuration in force, when a membership change commits or is appended. */
  public void setConfiguration(Configuration configuration) {
    this.configuration = configuration;
  }

  /**
   * Checks everything that an event may have changed.
   *
   * @param node the node at which it happened, or null if at none
   * @throws Violation if a rule is broken
   */
  public void afterStep(NodeProbe node) {
    throwFound();
    if (node == null) {
      return;
    }
    if (node.isStranger()) {
      ofStrangers[0].afterStep(node);
      return;
    }
    for (int i = 0; i < diskOracles.size(); i++) {
      diskOracles.get(i).afterDiskStep(node);
    }
    if (!node.isRunning()) {
      return;
    }
    for (Oracle oracle : ofSteps) {
      oracle.afterStep(node);
    }
    if (node.isBetweenTurns()) {
      afterTurn(node);
    }
  }

  private void afterTurn(NodeProbe node) {
    long changedFrom = node.log().changedFrom();
    if (changedFrom != Long.MAX_VALUE) {
      node.log().markChecked();
      for (int i = 0; i < oracles.size(); i++) {
        oracles.get(i).logChanged(node, changedFrom);
      }
    }
    for (Oracle oracle : ofTurns) {
      oracle.afterTurn(node);
    }
  }

  /** Reports that a node sends a message. */
  public void sent(String from, String to, Message message) {
    NodeProbe node = node(from);
    each(node, ofMessages, oracle -> oracle.sent(node, to, message));
  }

  /** A state machine has applied a command; see {@link Oracle#applied}. */
  public void applied(NodeProbe node, long index, long term, long payloadHash, long stateHash) {
    each(node, ofCommands, oracle -> oracle.applied(node, index, term, payloadHash, stateHash));
  }

  /** A state machine cannot apply a command; see {@link Oracle#stuck}. */
  public void stuck(NodeProbe node, long index, long term) {
    each(node, all(), oracle -> oracle.stuck(node, index, term));
  }

  /** A state machine is about to save its state; see {@link Oracle#snapshotSaving}. */
  public void snapshotSaving(NodeProbe node, long index, long term, long stateHash) {
    each(node, all(), oracle -> oracle.snapshotSaving(node, index, term, stateHash));
  }

  /** A state machine has loaded a snapshot; see {@link Oracle#snapshotLoaded}. */
  public void snapshotLoaded(NodeProbe node, long index, long term, long stateHash) {
    each(node, all(), oracle -> oracle.snapshotLoaded(node, index, term, stateHash));
  }

  /** Reports that a command was acknowledged to a client; see {@link Oracle#acknowledged}. */
  public void acknowledged(long index, long payloadHash) {
    each(all(), oracle -> oracle.acknowledged(index, payloadHash));
  }

  private Oracle[] all() {
    return oracles.toArray(Oracle[]::new);
  }

  private void each(NodeProbe node, Oracle[] concerned, Consumer<Oracle> call) {
    each(node.isStranger() ? ofStrangers : concerned, call);
  }

  private void each(Oracle[] concerned, Consumer<Oracle> call) {
    try {
      for (Oracle oracle : concerned) {
        call.accept(oracle);
      }
    } catch (Violation e) {
      found = found == null ? e : found;
    }
  }

  /**
   * Ends the run.
   *
   * @throws Violation if a rule is broken
   */
  public void finish() {
    throwFound();
    oracles.forEach(Oracle::finished);
  }

  private void throwFound() {
    if (found != null) {
      throw found;
    }
  }

  @Override
  public List<NodeProbe> nodes() {
    return nodes;
  }

  @Override
  public Configuration configuration() {
    return configuration;
  }

  @Override
  public void decidedBy(Configuration newConfiguration) {
    configuration = newConfiguration;
  }

  @Override
  public long nowNanos() {
    return nowNanos.getAsLong();
  }

  @Override
  public CommitLedger ledger() {
    return ledger;
  }

  @Override
  public Violation violation(String oracleId, String format, Object... arguments) {
    return new Violation(
        oracleId, String.format(Locale.ROOT, format, arguments), seed, nowNanos.getAsLong(), null);
  }
}
