package io.vertxraft.runtime.admin;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException;
import io.vertxraft.RaftStatus;
import io.vertxraft.runtime.apply.EntrySkips;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.context.MemberContext;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** Serves an operator's calls to a member, also after its state machine has failed. */
public final class AdminSubsystem {
  private final MemberContext parts;
  private final EntrySkips decisions;
  private final TransferCalls transfers;
  private final EntrySkipCalls skips;
  private final BootstrapCalls bootstrap;
  private final PurgeCalls purges;

  /** Null while the state machine works. */
  private StuckMember stuck;

  public AdminSubsystem(
      MemberContext parts, EntrySkips decisions, LongFunction<Future<Void>> purge) {
    this.parts = parts;
    this.decisions = decisions;
    this.transfers = new TransferCalls(parts);
    this.skips = new EntrySkipCalls(parts, decisions, () -> stuck);
    this.bootstrap = new BootstrapCalls(parts);
    this.purges = new PurgeCalls(parts, purge);
  }

  public TransferCalls transfers() {
    return transfers;
  }

  public EntrySkipCalls skips() {
    return skips;
  }

  public BootstrapCalls bootstrap() {
    return bootstrap;
  }

  public PurgeCalls purges() {
    return purges;
  }

  public Future<Void> triggerElection() {
    return new ElectionCalls(parts, transfers).trigger();
  }

  /** Sends a request of {@link AdminRequests} to a peer. */
  public Future<JsonObject> send(String peer, JsonObject request) {
    return AdminRequests.send(parts, peer, request);
  }

  /** Records that the state machine has failed; the caller starts the result. */
  public StuckMember stuckAt(StuckEntry entry, LongSupplier logTimeMs, Consumer<String> news) {
    stuck = new StuckMember(parts, transfers, decisions, entry, logTimeMs, news);
    return stuck;
  }

  /** Returns the entry at which the state machine has failed, or null. */
  public StuckEntry stuckEntry() {
    return stuck == null ? null : stuck.entry();
  }

  public void start() {
    bootstrap.start();
  }

  /** Fails the pending calls; those of a bootstrap with {@code cause}. */
  public void stop(RaftException cause) {
    if (stuck != null) {
      stuck.stop();
    }
    transfers.stop();
    bootstrap.stop(cause);
  }

  public void describe(RaftStatus target) {
    if (stuck != null) {
      StuckEntry entry = stuck.entry();
      target.setStuckIndex(entry.index()).setStuckTerm(entry.term()).setStuckBytes(entry.bytes());
    }
  }
}
