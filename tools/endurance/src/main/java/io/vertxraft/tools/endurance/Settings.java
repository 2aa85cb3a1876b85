package io.vertxraft.tools.endurance;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The settings of a run.
 *
 * @param seed the seed of the first group, incremented for each further one
 * @param scenarios whether the fixed scenarios run before the random groups
 * @param minutes how long the random groups run
 * @param members the number of members per group
 * @param server the key-value server
 * @param earlier the servers of earlier releases
 * @param raftctl the raftctl jar, or null
 * @param events the names of the selected events
 * @param data the parent directory of the groups
 * @param keys the maximum number of keys per group
 * @param rate the maximum number of writes per second
 * @param refills the number of victims in the refill scenario
 * @param timeoutsMax the recovery deadline, in election timeouts
 */
record Settings(
    long seed,
    boolean scenarios,
    double minutes,
    int members,
    Path server,
    List<Path> earlier,
    Path raftctl,
    Set<String> events,
    Path data,
    int keys,
    int rate,
    int refills,
    int timeoutsMax) {

  /** Returns the command line that reproduces this run from a seed. */
  String command(long from, boolean withScenarios) {
    List<String> words = new ArrayList<>(List.of("java -jar raft-endurance.jar"));
    words.add("--seed " + from);
    if (!withScenarios) {
      words.add("--skip-scenarios");
    }
    words.add("--minutes " + minutes);
    words.add("--members " + members);
    words.add("--keys " + keys);
    words.add("--rate " + rate);
    words.add("--refills " + refills);
    words.add("--late-after " + timeoutsMax);
    words.add("--events=" + String.join(",", events));
    words.add("--server " + server);
    earlier.forEach(jar -> words.add("--old-server " + jar));
    if (raftctl != null) {
      words.add("--raftctl " + raftctl);
    }
    return String.join(" ", words);
  }
}
