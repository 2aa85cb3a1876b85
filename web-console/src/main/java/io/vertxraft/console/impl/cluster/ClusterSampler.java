package io.vertxraft.console.impl.cluster;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.Explanation;
import io.vertxraft.console.FollowerReport;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.explain.Explainer;
import io.vertxraft.console.impl.explain.FollowerTracker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Polls the status of all members periodically while the console is watched: a stream is open, or a
 * request arrived within {@code leaseMs}. Otherwise it polls at a lower rate if it is recording, or
 * stops. Confined to the console's context, on which {@code node} completes its futures.
 *
 * <p>The local member is polled last in each round. Followers exchange no messages except these
 * requests, so an earlier local report would not yet show contact with them.
 */
public final class ClusterSampler {
  private static final long NONE = -1;

  /** Without viewers, only one in this many samples is taken. */
  public static final int UNWATCHED_SAMPLES = 4;

  /** The minimum response allowance is {@code silentAfterMs} divided by this. */
  private static final int PATIENCE_PARTS = 6;

  /** A request for a frame whose reports are from this round or a later one; 0 accepts any. */
  private record Waiter(long round, Handler<ClusterFrame> handler) {}

  private final Vertx vertx;
  private final RaftNode node;
  private final RaftConsoleOptions options;
  private final EventRing events;
  private final OutageLog outages;
  private final Handler<ClusterFrame> onFrame;
  private final Map<String, MemberPoller> probes = new LinkedHashMap<>();
  private final FollowerTracker tracker;
  private final WriteRate writeRate = new WriteRate();
  private final List<Waiter> waiting = new ArrayList<>();
  private Map<String, Member> members = new LinkedHashMap<>();
  private RaftStatus tracked;
  private long timer = NONE;
  private long leaseEndsAtMs = Long.MIN_VALUE;
  private long leaderLostAtMs = NONE;
  private final long beganMs = System.currentTimeMillis();
  private int watchers;
  private boolean recording;

  /** The number of rounds that have begun. */
  private long rounds;

  /** When the last round began. */
  private long roundAtMs;

  /** Whether requests to the peers are in flight. */
  private boolean roundOpen;

  /** Whether the final request of the round, to the local member, is in flight. */
  private boolean roundClosing;

  private boolean roundSeen;

  /**
   * Creates a stopped sampler.
   *
   * @param onFrame called with each new frame
   */
  public ClusterSampler(
      Vertx vertx,
      RaftNode node,
      RaftConsoleOptions options,
      EventRing events,
      OutageLog outages,
      Handler<ClusterFrame> onFrame) {
    this.vertx = vertx;
    this.node = node;
    this.options = options;
    this.events = events;
    this.outages = outages;
    this.onFrame = onFrame;
    this.tracker = new FollowerTracker(options.getSilentAfterMs(), options.getLagEntriesMax());
  }

  public boolean isRunning() {
    return timer != NONE;
  }

  public void watch() {
    watchers++;
    start();
  }

  public void unwatch() {
    watchers--;
  }

  /**
   * Keeps sampling without viewers, beginning after one interval. The first frame loads hundreds of
   * classes, which would otherwise delay the first election and write of a starting member.
   */
  public void record() {
    recording = true;
    if (timer == NONE) {
      roundAtMs = nowMs() - UNWATCHED_SAMPLES * options.getSampleIntervalMs();
      timer = vertx.setPeriodic(options.getSampleIntervalMs(), id -> tick());
    }
  }

  private boolean isWatched(long nowMs) {
    return watchers > 0 || nowMs <= leaseEndsAtMs || !waiting.isEmpty();
  }

  /** Passes the current frame to the handler, after a new round if it is stale; null if closed. */
  public void frame(Handler<ClusterFrame> handler) {
    long nowMs = nowMs();
    leaseEndsAtMs = nowMs + options.getLeaseMs();
    start();
    boolean isOld = nowMs - roundAtMs > 2 * options.getSampleIntervalMs();
    roundSeen &= !isOld && !members.isEmpty();
    if (!roundSeen) {
      roundUnlessInFlight();
    }
    if (roundSeen) {
      handler.handle(buildFrame());
    } else {
      waiting.add(new Waiter(0, handler));
    }
  }

  /**
   * Like {@link #frame}, but waits until each member has answered a request that is sent after this
   * call, has failed it, or is overdue. The next frame is not enough: its round may have begun
   * earlier, or may be closed by the timer before the responses arrive.
   */
  public void newFrame(Handler<ClusterFrame> handler) {
    leaseEndsAtMs = nowMs() + options.getLeaseMs();
    waiting.add(new Waiter(rounds + 1, handler));
    if (isRunning()) {
      roundUnlessInFlight();
    } else {
      start();
    }
  }

  /** Stops sampling and completes the waiting handlers with null. */
  public void close() {
    stop();
    List<Waiter> left = List.copyOf(waiting);
    waiting.clear();
    left.forEach(waiter -> waiter.handler().handle(null));
  }

  private void stop() {
    if (timer != NONE) {
      vertx.cancelTimer(timer);
      timer = NONE;
    }
    roundOpen = false;
    roundClosing = false;
    roundSeen = false;
    leaderLostAtMs = NONE;
    // These reports would be stale when sampling resumes.
    probes.clear();
  }

  private void start() {
    if (timer == NONE) {
      timer = vertx.setPeriodic(options.getSampleIntervalMs(), id -> tick());
      round();
    }
  }

  private void tick() {
    MemberPoller own = probe(node.nodeId(), nowMs());
    if (own.isWaiting()) {
      // Even the local member has not responded, so publish the available reports.
      if (!awaitsFirstReport(own.report(null, nowMs()))) {
        publish();
      }
    } else if (roundOpen) {
      // Do not wait for slow peers.
      closeRound();
    }
    long nowMs = nowMs();
    if (isWatched(nowMs)) {
      round();
    } else if (!recording) {
      stop();
    } else if (nowMs - roundAtMs >= (UNWATCHED_SAMPLES - 0.5) * options.getSampleIntervalMs()) {
      round();
    }
  }

  /**
   * Without a local report a frame lacks even the group's id, so it waits {@code silentAfterMs}.
   */
  private boolean awaitsFirstReport(MemberReport own) {
    return own.status() == null && own.error() == null && own.ageMs() < options.getSilentAfterMs();
  }

  private void roundUnlessInFlight() {
    if (!roundOpen && !roundClosing) {
      round();
    }
  }

  private void round() {
    long nowMs = nowMs();
    rounds++;
    roundAtMs = nowMs;
    // Responses may arrive synchronously, so open the round only after sending all requests.
    roundOpen = false;
    if (members.isEmpty()) {
      // The membership is known only from the local report.
      ask(node.nodeId(), nowMs, node::status);
    }
    for (String id : List.copyOf(members.keySet())) {
      if (!id.equals(node.nodeId())) {
        ask(id, nowMs, () -> node.memberStatus(id));
      }
    }
    roundOpen = true;
    closeRoundIfComplete();
  }

  private void ask(String id, long nowMs, Supplier<Future<RaftStatus>> question) {
    probe(id, nowMs).ask(rounds, nowMs, question, ClusterSampler::nowMs, () -> answered(id));
  }

  private MemberPoller probe(String id, long nowMs) {
    return probes.computeIfAbsent(
        id, key -> new MemberPoller(key, nowMs, options.getSilentAfterMs() / PATIENCE_PARTS));
  }

  private void answered(String id) {
    if (!isRunning()) {
      return;
    }
    adoptMembers();
    if (roundClosing && id.equals(node.nodeId())) {
      publish();
      return;
    }
    closeRoundIfComplete();
  }

  /** Updates the membership from the reports and polls new members. */
  private void adoptMembers() {
    // After a restart of sampling, peers may respond before the local member is polled.
    RaftStatus own = probe(node.nodeId(), nowMs()).status();
    if (own == null || own.getMembers().isEmpty()) {
      return;
    }
    Map<String, Member> adopted = new LinkedHashMap<>();
    knowsMembers(own).getMembers().forEach(m -> adopted.put(m.getNodeId(), m));
    members = adopted;
    probes.keySet().removeIf(id -> !adopted.containsKey(id) && !id.equals(node.nodeId()));
    for (String id : adopted.keySet()) {
      if (!probes.containsKey(id)) {
        ask(id, nowMs(), () -> node.memberStatus(id));
      }
    }
  }

  /**
   * Returns the report with the newest membership: the local one, unless the leader has a change
   * that has not been replicated here yet.
   */
  private RaftStatus knowsMembers(RaftStatus own) {
    long nowMs = nowMs();
    List<MemberReport> reports =
        probes.values().stream().map(probe -> probe.report(null, nowMs)).toList();
    return view(reports, List.of(), 0)
        .claimant()
        .map(MemberReport::status)
        .filter(leader -> leader.getTerm() >= own.getTerm())
        .filter(leader -> leader.getMembersIndex() > own.getMembersIndex())
        .orElse(own);
  }

  private void closeRoundIfComplete() {
    if (roundOpen && probes.values().stream().noneMatch(MemberPoller::isWaiting)) {
      closeRound();
    }
  }

  private void closeRound() {
    roundOpen = false;
    roundClosing = true;
    ask(node.nodeId(), nowMs(), node::status);
  }

  private void publish() {
    roundClosing = false;
    roundSeen = true;
    ClusterFrame frame = buildFrame();
    outages.see(frame);
    for (MemberReport member : frame.view().fresh()) {
      if (!member.nodeId().equals(node.nodeId())) {
        events.hear(member.nodeId(), member.status().getRecentEvents(), beganMs);
      }
    }
    frame.view().own().map(MemberReport::status).ifPresent(own -> events.hearStops(own, beganMs));
    List<Waiter> served = waiting.stream().filter(this::isSettled).toList();
    waiting.removeAll(served);
    served.forEach(waiter -> waiter.handler().handle(frame));
    onFrame.handle(frame);
    if (!waiting.isEmpty()) {
      roundUnlessInFlight();
    }
  }

  private boolean isSettled(Waiter waiter) {
    long nowMs = nowMs();
    return probes.values().stream().allMatch(probe -> probe.isSettled(waiter.round(), nowMs));
  }

  private ClusterFrame buildFrame() {
    long nowMs = nowMs();
    List<MemberReport> reports = new ArrayList<>();
    if (!members.containsKey(node.nodeId()) && probes.containsKey(node.nodeId())) {
      reports.add(probes.get(node.nodeId()).report(null, nowMs));
    }
    for (Member member : members.values()) {
      MemberPoller probe = probes.get(member.getNodeId());
      if (probe != null) {
        reports.add(probe.report(member, nowMs));
      }
    }
    ClusterView view = view(reports, List.of(), 0);
    Optional<MemberReport> leader = view.claimant();
    List<FollowerReport> followers = leader.map(l -> judge(l, reports, nowMs)).orElse(List.of());
    view = view(reports, followers, 0);
    Explanation explanation = Explainer.explain(view);
    if (explanation.leaderId() != null) {
      leaderLostAtMs = NONE;
    } else {
      view = view(reports, followers, noLeaderForMs(view, nowMs));
      explanation = Explainer.explain(view);
    }
    return new ClusterFrame(
        view,
        explanation,
        outages.newest(view.timeMs()),
        writeRate.see(leader.map(MemberReport::status).orElse(null)),
        options.getMemberConsoles());
  }

  private List<FollowerReport> judge(MemberReport leader, List<MemberReport> reports, long nowMs) {
    if (leader.status() != tracked) {
      tracked = leader.status();
      tracker.add(tracked, nowMs);
    }
    return tracker.judge(leader.status(), leader.ageMs(), FollowerTracker.failed(reports));
  }

  private ClusterView view(
      List<MemberReport> reports, List<FollowerReport> followers, long noLeaderForMs) {
    return new ClusterView(
        node.nodeId(),
        System.currentTimeMillis(),
        options.getSilentAfterMs(),
        noLeaderForMs,
        reports,
        followers);
  }

  /**
   * Returns the longest leaderless time according to the samples, local events and local report.
   */
  private long noLeaderForMs(ClusterView view, long nowMs) {
    if (leaderLostAtMs == NONE) {
      long lostTimeMs = events.leaderLostTimeMs();
      long byEvents = lostTimeMs == 0 ? 0 : view.timeMs() - lostTimeMs;
      long byReport =
          view.own().filter(view::isFresh).map(m -> m.status().getLeaderContactAgeMs()).orElse(0L);
      leaderLostAtMs = nowMs - Math.max(0, Math.max(byEvents, byReport));
    }
    return nowMs - leaderLostAtMs;
  }

  /** Monotonic, so that ages survive a change of the wall clock. */
  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }
}
