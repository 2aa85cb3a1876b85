package io.vertxraft.examples.endurance;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a run is to be.
 *
 * @param seed of the first group; each further one has the next
 * @param scenarios whether the fixed scenarios run before the random groups
 * @param minutes how long the random groups run
 * @param members how many each group has
 * @param server the key-value server
 * @param earlier the servers of earlier releases
 * @param raftctl the command line for operators; null for none
 * @param events names of the kinds of events that may happen
 * @param data where groups are kept
 * @param keys most keys of a group
 * @param timeoutsMax after how many election timeouts a group is late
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
    int timeoutsMax) {

  /** The command line that runs this again, from a seed on, with or without the scenarios. */
  String command(long from, boolean withScenarios) {
    List<String> words = new ArrayList<>(List.of("java -jar raft-endurance.jar"));
    words.add("--seed " + from);
    if (!withScenarios) {
      words.add("--skip-scenarios");
    }
    words.add("--minutes " + minutes);
    words.add("--members " + members);
    words.add("--keys " + keys);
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
