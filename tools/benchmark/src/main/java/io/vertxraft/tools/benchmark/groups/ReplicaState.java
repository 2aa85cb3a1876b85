package io.vertxraft.tools.benchmark.groups;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What one node knows of one group.
 *
 * @param group the group's number
 * @param elections how many terms have begun since the group was created
 * @param leads whether this node leads it
 */
record ReplicaState(int group, long elections, boolean leads) {
  static String encode(List<ReplicaState> all) {
    return all.stream()
        .map(one -> one.group + ":" + one.elections + ":" + (one.leads ? 1 : 0))
        .collect(Collectors.joining(" "));
  }

  static List<ReplicaState> decode(String line) {
    return Arrays.stream(line.split(" ", -1))
        .filter(word -> !word.isEmpty())
        .map(word -> word.split(":", -1))
        .map(f -> new ReplicaState(Integer.parseInt(f[0]), Long.parseLong(f[1]), f[2].equals("1")))
        .toList();
  }
}
