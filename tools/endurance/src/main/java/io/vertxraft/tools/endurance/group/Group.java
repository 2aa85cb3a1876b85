package io.vertxraft.tools.endurance.group;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.load.Answer;
import io.vertxraft.tools.endurance.load.KvClient;
import io.vertxraft.tools.endurance.load.Load;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Controls the members of one group. Each disruption starts the deadline by which the group must
 * serve again. All calls block. Not thread-safe.
 */
public final class Group {
  /** The initial election timeout, which is the server's default. */
  public static final int ELECTION_TIMEOUT_MS = 1_000;

  /** An empty disk is admitted after ten timeouts without contact with the old one. */
  private static final long COUNTED_WITHIN_SECONDS = 90;

  private static final long STOP_SECONDS = 30;
  private static final int LOOK_MS = 100;
  private static final int GLANCE_MS = 1_000;
  private static final long PROCESS_START_MS_MAX = 120_000;
  private static final long CHECK_MINUTES_MAX = 30;

  /** Waiting is aborted after this multiple of the deadline. */
  private static final int PATIENCE = 3;

  private final List<ServerProcess> members;
  private final List<ServerProcess> witnesses = new ArrayList<>();
  private final List<ServerProcess> spared = new ArrayList<>();
  private final KvClient client;
  private final Load load;
  private final long dataBytes;
  private final int timeoutsMax;
  private int electionTimeoutMs = ELECTION_TIMEOUT_MS;
  private Future<Long> served;
  private long longestOutageMs;
  private int checks;
  private ServerProcess target;

  /**
   * Creates a group without starting its members.
   *
   * @param load the write load
   * @param dataBytes the approximate data size
   * @param timeoutsMax the recovery deadline, in election timeouts
   */
  Group(List<ServerProcess> members, KvClient client, Load load, long dataBytes, int timeoutsMax) {
    this.members = List.copyOf(members);
    this.client = client;
    this.load = load;
    this.dataBytes = dataBytes;
    this.timeoutsMax = timeoutsMax;
  }

  /** Returns the members that hold the state. */
  public List<ServerProcess> members() {
    return members;
  }

  /** Returns the witnesses. */
  public List<ServerProcess> witnesses() {
    return List.copyOf(witnesses);
  }

  /** Returns the members and the witnesses. */
  public List<ServerProcess> voters() {
    return Stream.concat(members.stream(), witnesses.stream()).toList();
  }

  void addWitness(ServerProcess witness) {
    witnesses.add(witness);
  }

  /** Returns the write load. */
  public Load load() {
    return load;
  }

  /** Returns a random member. */
  public ServerProcess any(Random random) {
    return members.get(random.nextInt(members.size()));
  }

  /** Exempts a member from the faults that end its process. */
  public void spare(ServerProcess member) {
    spared.add(member);
  }

  /** Returns the {@linkplain #spare spared} members. */
  public List<ServerProcess> spared() {
    return List.copyOf(spared);
  }

  /** Makes a member the victim of the following events; null leaves the choice to them. */
  public void setTarget(ServerProcess member) {
    target = member;
  }

  /** Returns the {@linkplain #setTarget target}, or null. */
  public ServerProcess target() {
    return target;
  }

  /** Returns the given member, or the next one if it is {@linkplain #spare spared}. */
  public ServerProcess unlessSpared(ServerProcess member) {
    List<ServerProcess> voters = voters();
    return spared.contains(member)
        ? voters.get((voters.indexOf(member) + 1) % voters.size())
        : member;
  }

  /** Returns the leader according to the first member that knows one, or else any member. */
  public ServerProcess leader() throws InterruptedException {
    for (ServerProcess member : members) {
      if (member.isAwake()) {
        String leader = state(member).getString("leaderId");
        for (ServerProcess one : voters()) {
          if (one.id().equals(leader)) {
            return one;
          }
        }
      }
    }
    return members.get(0);
  }

  /** Starts members, all at once, and waits until their processes answer. */
  public void start(List<ServerProcess> some) throws IOException, InterruptedException {
    boolean served = hasMajority();
    for (ServerProcess member : some) {
      member.start();
    }
    for (ServerProcess member : some) {
      awaitAnswer(member);
    }
    if (!served) {
      disturbed();
    }
  }

  /**
   * Bootstraps the first member alone, and adds the others under load.
   *
   * @param joiners the other members as {@code id=host:port,...}
   */
  void grow(String joiners, int writesPerSecond) throws IOException, InterruptedException {
    ServerProcess founder = members.get(0);
    start(List.of(founder));
    members.forEach(Group::neverBootstrap);
    load.start(writesPerSecond);
    awaitService();
    start(members.subList(1, members.size()));
    Answer added =
        await(client.action(founder.httpPort(), "members", JsonObject.of("add", joiners)));
    if (!added.isDone()) {
      throw new Violation(
          String.format(Locale.ROOT, "%s did not add %s: %s", founder, joiners, added.body()));
    }
  }

  /** Keeps an earlier release, whose default is auto, from a bootstrap at its next starts. */
  public static void neverBootstrap(ServerProcess member) {
    member.setVariable("RAFT_KV_BOOTSTRAP", "never");
  }

  /** Asks the leader to transfer its leadership, unless the successor leads. May have no effect. */
  public void transferLeadership(ServerProcess successor) throws InterruptedException {
    ServerProcess leader = leader();
    if (leader != successor) {
      await(client.action(leader.httpPort(), "transfer", JsonObject.of("target", successor.id())));
    }
  }

  /** Stops members gracefully, all at once. */
  public void stop(List<ServerProcess> some) throws InterruptedException {
    some.forEach(member -> member.process().terminate());
    for (ServerProcess member : some) {
      awaitStop(member);
    }
    disturbed();
  }

  private void awaitStop(ServerProcess member) throws InterruptedException {
    long seconds = patienceSeconds(STOP_SECONDS);
    if (!member.process().exitsWithin(Duration.ofSeconds(seconds))) {
      throw new Violation(member + " is still running " + seconds + " s after SIGTERM");
    }
    int code = member.process().exitCode();
    if (code != 0) {
      throw new Violation(
          member + " exited with code " + code + " after SIGTERM: " + lastLine(member));
    }
  }

  private static String lastLine(ServerProcess member) {
    try {
      return member.logLines().stream().reduce("", (earlier, later) -> later);
    } catch (IOException unreadable) {
      return "(its log cannot be read: " + unreadable + ")";
    }
  }

  /** Kills members, all at once. */
  public void kill(List<ServerProcess> some) throws InterruptedException {
    for (ServerProcess member : some) {
      member.kill();
    }
    disturbed();
  }

  /** Suspends a member, like a VM migration or heavy swapping. */
  public void pause(ServerProcess member) throws IOException, InterruptedException {
    member.setPaused(true);
    disturbed();
  }

  /** Resumes a suspended member. */
  public void resume(ServerProcess member) throws IOException, InterruptedException {
    member.setPaused(false);
    disturbed();
  }

  /** Records a disruption, which restarts the recovery deadline. */
  public void disturbed() {
    served = load.servedSince(System.nanoTime());
  }

  /** Sets the election timeout for the members' next start. */
  public void electionTimeoutMs(int timeoutMs) {
    electionTimeoutMs = timeoutMs;
    members.forEach(member -> member.set("--election-timeout-ms", Integer.toString(timeoutMs)));
  }

  private boolean hasMajority() {
    return voters().stream().filter(ServerProcess::isAwake).count() > voters().size() / 2;
  }

  private Promised promised() {
    return new Promised(electionTimeoutMs, timeoutsMax, dataBytes);
  }

  /** Returns the limit of a wait: the usual one, or the recovery deadline if that is longer. */
  public long patienceSeconds(long usualSeconds) {
    return Math.max(usualSeconds, promised().serviceMs() / 1_000);
  }

  /**
   * Waits until the group serves again after the latest disruption.
   *
   * @return the recovery time in milliseconds
   * @throws Violation if the deadline was missed
   */
  public long awaitService() throws InterruptedException {
    Promised promised = promised();
    Long after = null;
    long end = System.nanoTime() + PATIENCE * promised.serviceMs() * 1_000_000;
    while (after == null && System.nanoTime() - end < 0) {
      after = await(served, GLANCE_MS);
      if (after == null) {
        requireNoFailure();
      }
    }
    if (after == null) {
      throw new Violation(
          String.format(
              Locale.ROOT,
              "no write was acknowledged within %d s; %s",
              PATIENCE * promised.serviceMs() / 1_000,
              words()));
    }
    longestOutageMs = Math.max(longestOutageMs, after);
    String late = promised.judge(after);
    if (late != null) {
      throw new Violation(late + "; " + words());
    }
    return after;
  }

  /** Returns whether a write that begins from now on is acknowledged within the given time. */
  public boolean acknowledgesWithin(Duration time) throws InterruptedException {
    return await(load.servedSince(System.nanoTime()), time.toMillis()) != null;
  }

  /** Reads a resource of a member. */
  public Answer get(ServerProcess member, String uri) throws InterruptedException {
    return await(client.get(member.httpPort(), uri));
  }

  /** Waits until every member serves; a violation if one fails, ends or is late. */
  public void awaitReady() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(promised().readyMs());
    for (ServerProcess member : voters()) {
      while (!isReady(member)) {
        if (System.nanoTime() - end > 0) {
          throw new Violation(
              String.format(
                  Locale.ROOT,
                  "%s is not ready %d s after its start; %s",
                  member,
                  promised().readyMs() / 1_000,
                  words()));
        }
        Thread.sleep(LOOK_MS);
      }
    }
  }

  private boolean isReady(ServerProcess member) throws InterruptedException {
    requireAlive(member);
    if (await(client.get(member.httpPort(), "/health")).isDone()) {
      return true;
    }
    requireNoFailure();
    return false;
  }

  /** Fails fast if a member reports a failure. */
  private void requireNoFailure() throws InterruptedException {
    for (ServerProcess member : voters()) {
      String failure = member.isAwake() ? failure(member) : null;
      if (failure != null) {
        throw new Violation(String.format(Locale.ROOT, "%s has failed: %s", member, failure));
      }
    }
  }

  /** Why a member has failed; null if it has not. */
  private String failure(ServerProcess member) throws InterruptedException {
    JsonObject status = status(member);
    return "FAILED".equals(status.getString("state")) ? status.getString("failure") : null;
  }

  private void awaitAnswer(ServerProcess member) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PROCESS_START_MS_MAX);
    while (await(client.get(member.httpPort(), "/health")).status() == Answer.NOT_SENT) {
      requireAlive(member);
      if (System.nanoTime() - end > 0) {
        throw new Violation(
            String.format(
                Locale.ROOT,
                "%s does not answer %d s after its start",
                member,
                PROCESS_START_MS_MAX / 1_000));
      }
      Thread.sleep(LOOK_MS);
    }
  }

  static void requireAlive(ServerProcess member) {
    if (!member.isAlive()) {
      throw new Violation(
          String.format(
              Locale.ROOT, "the process of %s exited unexpectedly: %s", member, lastLine(member)));
    }
  }

  /** Returns the members' status headlines. */
  public String words() throws InterruptedException {
    List<String> words = new ArrayList<>();
    for (ServerProcess member : voters()) {
      if (!member.isAwake()) {
        words.add(member + (member.isAlive() ? " is paused" : " is not running"));
        continue;
      }
      JsonObject state = state(member);
      String headline = state.getJsonObject("banner", new JsonObject()).getString("headline");
      String failure = failure(member);
      words.add(member + (failure == null ? " reports: " + headline : " has failed: " + failure));
    }
    return String.join("; ", words);
  }

  /**
   * Waits until the leader counts a member's current disk towards the quorum.
   *
   * @return the elapsed milliseconds
   */
  public long awaitCounted(ServerProcess member) throws InterruptedException {
    long start = System.nanoTime();
    long seconds = patienceSeconds(COUNTED_WITHIN_SECONDS);
    while (!isCounted(member)) {
      if (System.nanoTime() - start > seconds * 1_000_000_000L) {
        throw new Violation(
            String.format(
                Locale.ROOT,
                "%s did not count towards the quorum again within %d s; %s",
                member,
                seconds,
                words()));
      }
      Thread.sleep(GLANCE_MS);
    }
    return (System.nanoTime() - start) / 1_000_000;
  }

  private boolean isCounted(ServerProcess member) throws InterruptedException {
    ServerProcess leader = leader();
    String incarnation = status(member).getString("incarnation");
    if (incarnation == null || !status(member).getJsonArray("alarms").isEmpty()) {
      return false;
    }
    for (Object one : status(leader).getJsonArray("followers", new JsonArray())) {
      JsonObject follower = (JsonObject) one;
      if (follower.getString("nodeId").equals(member.id())) {
        return follower.getBoolean("counted")
            && incarnation.equals(follower.getString("incarnation"));
      }
    }
    // The member is the leader.
    return leader == member;
  }

  /** Returns the id of a member's directory; null if its release has none. */
  public String incarnation(ServerProcess member) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(promised().readyMs());
    while (System.nanoTime() - end < 0) {
      JsonObject status = status(member);
      // A sample from before the storage was opened has no incarnation yet.
      if (status.getLong("lastIndex", 0L) > 0) {
        return status.getString("incarnation");
      }
      Thread.sleep(LOOK_MS);
    }
    throw new Violation(member + " reports no log; " + words());
  }

  /** Returns the latest status sample of a member; empty if it has none or does not answer. */
  public JsonObject status(ServerProcess member) throws InterruptedException {
    JsonObject status = state(member).getJsonObject("status");
    return status == null ? new JsonObject() : status;
  }

  private JsonObject state(ServerProcess member) throws InterruptedException {
    return await(client.get(member.httpPort(), "/raft/api/v1/state")).json();
  }

  /** Requests a snapshot from a member. */
  public Answer snapshot(ServerProcess member) throws InterruptedException {
    return await(client.post(member.httpPort(), "/admin/snapshot", 60_000));
  }

  /** Makes a member take a snapshot that includes every write acknowledged before this call. */
  public void awaitNewSnapshot(ServerProcess member) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(promised().readyMs());
    // The leader has applied all acknowledged writes; a follower has after a linearizable read.
    while (!await(client.get(member.httpPort(), "/kv?limit=1")).isDone()
        || !snapshot(member).isDone()) {
      if (System.nanoTime() - end > 0) {
        throw new Violation(
            String.format(
                Locale.ROOT,
                "%s did not take a snapshot within %d s: %s",
                member,
                promised().readyMs() / 1_000,
                snapshot(member)));
      }
      Thread.sleep(LOOK_MS);
    }
  }

  /** Reads every key, and returns the number of reads. */
  public int check() throws InterruptedException {
    List<Integer> ports = members.stream().map(ServerProcess::httpPort).toList();
    return await(load.check(ports, checks++));
  }

  /**
   * Runs replica checks until one has verified every member. All must run the current release.
   *
   * @throws Violation if their states differ, or did at any time
   */
  public void checkReplicas() throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(promised().readyMs());
    while (true) {
      Answer check = await(client.action(leader().httpPort(), "check-replicas", new JsonObject()));
      Replicas.requireNoAlarm(members);
      if (Replicas.allAgree(check)) {
        return;
      }
      if (System.nanoTime() - end > 0) {
        throw new Violation(
            String.format(
                Locale.ROOT,
                "no replica check has verified all members within %d s: %d %s",
                promised().readyMs() / 1_000,
                check.status(),
                check.body()));
      }
      Thread.sleep(LOOK_MS);
    }
  }

  /** The longest time without an acknowledged write after a disturbance. */
  public long longestOutageMs() {
    return longestOutageMs;
  }

  /** Waits for a future that has its own timeout. */
  public static <T> T await(Future<T> future) throws InterruptedException {
    T result = await(future, TimeUnit.MINUTES.toMillis(CHECK_MINUTES_MAX));
    if (result == null && !future.isComplete()) {
      throw new Violation(
          String.format(Locale.ROOT, "timed out after %d minutes", CHECK_MINUTES_MAX));
    }
    return result;
  }

  private static <T> T await(Future<T> future, long timeoutMs) throws InterruptedException {
    try {
      return future.toCompletionStage().toCompletableFuture().get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      return null;
    } catch (ExecutionException failed) {
      throw new IllegalStateException(failed.getCause());
    }
  }
}
