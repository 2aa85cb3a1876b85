package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Changes an option with a rolling restart. */
final class ChangedOptions implements Event {
  /** An option that may differ between members, and its possible values. */
  private record Choice(String option, List<String> values) {}

  private static final List<Choice> CHOICES =
      List.of(
          new Choice("--snapshot-entries", List.of("200", "2000", "100000")),
          new Choice("--snapshot-log-bytes", List.of("1000000", "268435456")),
          new Choice("--snapshots-kept", List.of("2", "3", "4")),
          new Choice("--snapshot-retain-entries", List.of("0", "1000", "100000")),
          new Choice("--snapshot-compressed", List.of("0", "1")),
          new Choice("--snapshot-interval-s", List.of("5", "3600")),
          new Choice("--append-entries-max", List.of("1", "64", "1024")),
          new Choice("--append-bytes-max", List.of("1", "65536", "262144", "4194304")),
          new Choice("--log-cache-bytes-max", List.of("0", "1000000", "33554432")),
          new Choice("--replication-messages-in-flight-max", List.of("1", "64")),
          new Choice("--heartbeat-interval-ms", List.of("50", "100", "200")));

  private static final List<Integer> ELECTION_TIMEOUTS_MS = List.of(500, 1_000, 2_000);

  @Override
  public String name() {
    return "options";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    if (random.nextInt(CHOICES.size() + 1) == 0) {
      int timeoutMs = pick(ELECTION_TIMEOUTS_MS, random);
      group.electionTimeoutMs(timeoutMs);
      RollingRestart.restartAll(group);
      return "all members get --election-timeout-ms " + timeoutMs;
    }
    Choice choice = pick(CHOICES, random);
    String value = pick(choice.values(), random);
    List<ServerProcess> members = group.members();
    for (ServerProcess member : members.subList(0, 1 + random.nextInt(members.size()))) {
      member.set(choice.option(), value);
      RollingRestart.restart(group, member);
    }
    return String.format(Locale.ROOT, "members get %s %s", choice.option(), value);
  }

  private static <T> T pick(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }
}
