package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Three members in processes of their own, with the actions of an operator. All calls block. */
final class ProcessGroup implements AutoCloseable {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  /** Whether a process is a {@code RaftApp}, or a host of {@code AppGroups} with one group. */
  enum Form {
    PLAIN,
    HOSTED
  }

  /** How a member ends before its next release starts. */
  enum Stop {
    GRACEFUL,
    KILL,
    LOST_DISK
  }

  private static final long ELECTION_TIMEOUT_MS = 250;

  private final Path directory;
  private final Form form;
  private final MemberLauncher launcher;
  private final List<Member> members =
      IDS.stream().map(id -> new Member(id, "127.0.0.1", FreePorts.next())).toList();
  private final Map<String, MemberProcess> processes = new TreeMap<>();
  private int restarts;

  ProcessGroup(Path directory, Form form) throws IOException {
    this.directory = directory;
    this.form = form;
    this.launcher = new MemberLauncher(directory);
  }

  void start(ServiceRelease release) throws Exception {
    for (String id : IDS) {
      processes.put(id, launcher.take());
    }
    for (String id : IDS) {
      processes.get(id).deploy(form, release, options(id));
    }
    if (form == Form.HOSTED) {
      processes.get("n1").createHostedGroup();
    }
    IDS.forEach(this::awaitCaughtUp);
  }

  String seeds() {
    return members.stream()
        .map(member -> member.getNodeId() + "=127.0.0.1:" + member.getPort())
        .collect(Collectors.joining(","));
  }

  int restarts() {
    return restarts;
  }

  RaftStatus status(String id) throws InterruptedException {
    return processes.get(id).status();
  }

  /** Replaces a member's process, and waits until the next one may be stopped. */
  void restart(String id, ServiceRelease release, Stop stop) throws Exception {
    assertThat(status(id).getState()).isEqualTo(NodeState.RUNNING);
    if (stop == Stop.GRACEFUL) {
      processes.get(id).stop();
    } else {
      processes.get(id).close();
    }
    if (stop == Stop.LOST_DISK) {
      Files.move(directory.resolve(id), directory.resolve("lost-" + restarts));
    }
    processes.put(id, launcher.take());
    processes.get(id).deploy(form, release, options(id));
    launcher.prepare();
    restarts++;
    awaitCaughtUp(id);
    if (stop == Stop.LOST_DISK) {
      assertThat(status(id).getSnapshots().getInstalled()).as("installed snapshots").isPositive();
    }
  }

  private void awaitCaughtUp(String id) {
    processes.values().forEach(MemberProcess::awaitMember);
    long committed = leader().getCommitIndex();
    Await.value(
        id + " at index " + committed,
        () -> status(id),
        status ->
            status.getAppliedIndex() >= committed
                && !status.isRecovering()
                && status.getAlarms().stream()
                    .noneMatch(alarm -> alarm.getCode().equals(RaftAlarm.DISK_FORGOT)));
  }

  RaftStatus leader() {
    return Await.value(
        "a leader",
        () -> {
          for (String id : IDS) {
            RaftStatus status = status(id);
            if (status.getRole() == RaftRole.LEADER && status.isLeaderReady()) {
              return status;
            }
          }
          return null;
        });
  }

  /** Makes a member the leader, and repeats an action until that has run within its term. */
  void whileLeading(String id, Runnable action) {
    Await.until(
        "the leadership of " + id,
        () -> {
          RaftStatus leader = leader();
          if (!leader.getNodeId().equals(id)) {
            processes.get(leader.getNodeId()).transferTo(id);
            return false;
          }
          action.run();
          return status(id).getTerm() == leader.getTerm();
        });
  }

  /** Makes each member save everything that is committed now. */
  void snapshotAll() {
    long committed = leader().getCommitIndex();
    processes.forEach(
        (id, process) -> Await.until("a snapshot of " + id, () -> process.snapshot() >= committed));
  }

  void assertEqualChecksums() {
    List<ReplicaResult> results =
        Await.value(
            "a replica check of all members",
            () -> processes.get("n1").checkReplicas(),
            all ->
                all.size() == IDS.size()
                    && all.stream()
                        .noneMatch(one -> one.getVerdict() == ReplicaVerdict.UNVERIFIED));
    assertThat(results).extracting(ReplicaResult::getVerdict).containsOnly(ReplicaVerdict.AGREES);
    assertThat(results.stream().map(result -> result.getChecksum().getState()).distinct())
        .singleElement()
        .isNotNull();
  }

  private RaftAppOptions options(String id) {
    RaftAppOptions options = new RaftAppOptions().setData(directory.resolve(id).toString());
    options.getTransport().setServeClients(true);
    options
        .getRaft()
        .setNodeId(id)
        .setMembers(members)
        .setBootstrap(Bootstrap.AUTO)
        .setElectionTimeoutMs(ELECTION_TIMEOUT_MS)
        .setHeartbeatIntervalMs(ELECTION_TIMEOUT_MS / 5)
        .getSnapshots()
        .setEntries(150)
        .setRetainEntries(20);
    return options;
  }

  @Override
  public void close() {
    launcher.close();
  }
}
