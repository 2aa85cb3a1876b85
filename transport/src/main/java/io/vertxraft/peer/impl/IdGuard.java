package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertxraft.impl.peer.Takeover;
import io.vertxraft.impl.peer.Takeover.Incumbent;
import io.vertxraft.impl.peer.Takeover.Verdict;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.spi.PeerAddress;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lets a process that still answers keep its node id. A copy of a member has the same identities as
 * the original, and may even announce the same address. Only this node's own control stream shows
 * which of the two it knows, so the process at the end of that stream is asked before another one
 * may use the id. Thread-safe, unless stated otherwise.
 */
public final class IdGuard {
  private record Report(String text, long atNanos) {}

  /** A takeover, and how many messages had come from the earlier process at its last verdict. */
  private static final class Attempt {
    final Takeover takeover = new Takeover();
    PeerProcess asked;
    long messagesBefore;
  }

  private final TransportParts parts;
  private final PeerFinder finder;
  private final Function<String, PeerStream> controlStream;
  private final Consumer<String> reviewAddresses;
  private final Map<PeerProcess, Attempt> attempts = new WeakHashMap<>();

  /** The latest refusal by this node of each peer id, and that of this node by each peer. */
  private final Map<String, Report> refusedHere = new ConcurrentSkipListMap<>();

  private final Map<String, Report> refusedThere = new ConcurrentSkipListMap<>();

  /**
   * Creates a guard.
   *
   * @param controlStream gives this node's control stream to a peer, or null
   * @param reviewAddresses takes the id of a peer whose process has changed
   */
  IdGuard(
      TransportParts parts,
      PeerFinder finder,
      Function<String, PeerStream> controlStream,
      Consumer<String> reviewAddresses) {
    this.parts = parts;
    this.finder = finder;
    this.controlStream = controlStream;
    this.reviewAddresses = reviewAddresses;
  }

  /** Decides whether a caller may use its id now. Confined to the listening port's context. */
  Verdict judge(String peerId, PeerProcess caller) {
    if (!finder.announcements(peerId).bars(caller)) {
      return Verdict.ALLOWED;
    }
    Attempt attempt = attempts.computeIfAbsent(caller, first -> new Attempt());
    Verdict verdict =
        attempt.takeover.judge(
            incumbent(peerId, caller, attempt),
            MILLISECONDS.toNanos(parts.options().getConnectTimeoutMs()),
            System.nanoTime());
    if (verdict == Verdict.ALLOWED) {
      attempts.remove(caller);
      refusedHere.remove(peerId);
      grant(peerId, caller);
    }
    return verdict;
  }

  /** Reports on the known process, and asks it for the next verdict. */
  private Incumbent incumbent(String peerId, PeerProcess caller, Attempt attempt) {
    PeerStream stream = controlStream.apply(peerId);
    PeerProcess known = stream == null ? null : stream.process();
    if (known == null) {
      boolean mayAnswer = stream == null ? !finder.known(peerId).isEmpty() : stream.mayReconnect();
      return mayAnswer ? Incumbent.SILENT : Incumbent.GONE;
    }
    if (known.isForeign() || known.speaker() == caller.speaker()) {
      return Incumbent.GONE;
    }
    long messages = known.messages();
    boolean hasAnswered = known.equals(attempt.asked) && messages != attempt.messagesBefore;
    attempt.asked = known;
    attempt.messagesBefore = messages;
    if (hasAnswered && !known.isTwinOf(caller)) {
      return Incumbent.GONE;
    }
    // A host that shares no group with this one answers by its pings.
    parts.groups().all().stream()
        .filter(group -> group.hasPeer(peerId))
        .findAny()
        .ifPresent(stream::inquire);
    return hasAnswered ? Incumbent.ANSWERS : Incumbent.SILENT;
  }

  /**
   * Gives the id to a process that this node has dialled.
   *
   * @return false if the control stream is connected to another process, which keeps the id
   */
  boolean reached(String peerId, PeerProcess process) {
    PeerStream stream = controlStream.apply(peerId);
    PeerProcess known = stream == null ? null : stream.process();
    if (known != null && known.speaker() != process.speaker()) {
      return false;
    }
    grant(peerId, process);
    return true;
  }

  private void grant(String peerId, PeerProcess process) {
    finder.announcements(peerId).grant(process);
    reviewAddresses.accept(peerId);
  }

  /**
   * Returns the reason for refusing a caller, which both ends report.
   *
   * @param announced the caller's address, or null
   */
  String refusal(String peerId, PeerAddress announced) {
    PeerStream stream = controlStream.apply(peerId);
    return format(
        "two processes run as '%s' with data of the same group: the one at %s still answers, so the"
            + " one that announces %s is refused; stop one of them, and give a copy its own"
            + " addresses for all members",
        peerId, shown(stream == null ? null : stream.status().peer()), shown(announced));
  }

  private static String shown(PeerAddress address) {
    return address == null ? "an unknown address" : address.host() + ":" + address.port();
  }

  /** Records that this node has refused a caller from {@code sourceHost}. */
  void refused(String peerId, String reason, String sourceHost) {
    String text = format("%s (it calls from %s)", reason, sourceHost);
    refusedHere.put(peerId, new Report(text, System.nanoTime()));
  }

  /** Records that a peer has refused this process, or with a null reason that it no longer does. */
  void refusedBy(String peerId, String reason) {
    if (reason == null) {
      refusedThere.remove(peerId);
    } else {
      String text = format("'%s' does not accept this process: %s", peerId, reason);
      refusedThere.put(peerId, new Report(text, System.nanoTime()));
    }
  }

  /** Returns whether this node keeps refusing a process with this id. */
  boolean refuses(String peerId) {
    Report report = refusedHere.get(peerId);
    return report != null && isRecent(report);
  }

  /** Returns the text of the alarm, or null. */
  public String trouble() {
    String own = recent(refusedThere);
    return own == null ? recent(refusedHere) : own;
  }

  private String recent(Map<String, Report> reports) {
    reports.values().removeIf(report -> !isRecent(report));
    return reports.values().stream().findFirst().map(Report::text).orElse(null);
  }

  /** A refused process tries again after a pause, and may first try an address that is silent. */
  private boolean isRecent(Report report) {
    PeerTransportOptions<?> options = parts.options();
    long retryMs = options.getConnectTimeoutMs() + 4 * options.getReconnectDelayMaxMs();
    return System.nanoTime() - report.atNanos() < MILLISECONDS.toNanos(retryMs);
  }
}
