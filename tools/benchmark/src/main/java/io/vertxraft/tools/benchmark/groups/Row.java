package io.vertxraft.tools.benchmark.groups;

/** The figures that are measured for each library and number of groups. */
enum Row {
  START("First start until all have a leader, s"),
  START_ABOVE("The same above one group, s"),
  CREATION("Creating the groups, once the hosts are up, s"),
  CREATION_OF_EARLIER("The same as a multiple of the earlier build's"),
  START_ELECTIONS("Elections until then"),
  START_CPU("CPU time of a process until then, s"),
  START_COMPILER("The JIT compilers' part of it, s"),
  LEADERS("Leaders per node"),
  BALANCED("Taken this long after the first start, s"),
  IDLE("Idle CPU per process, cores"),
  IDLE_ABOVE("The same above one group, cores"),
  MESSAGES("Idle messages of all processes per second"),
  HEAP("Heap after a collection, MiB"),
  THREADS("Threads"),
  WRITTEN("Written per node, MiB"),
  WARM_UP("Warm-up, s"),
  COLD("Commands per second after 25 s of load"),
  THROUGHPUT("Commands per second, all groups busy"),
  ROUNDS("The same in each round"),
  COLD_OF_WARM("The throughput after 25 s as a multiple of that"),
  OF_ONE_GROUP("The same as a multiple of one group's"),
  OF_PEER("The same as a multiple of SOFAJRaft's"),
  OF_EARLIER("The same as a multiple of the earlier build's"),
  COMMAND_CPU("CPU time of all processes per command, without the JIT compilers, µs"),
  COMPILER("The JIT compilers' share of all CPU time, %"),
  COLLECTOR("The collector's share of the remaining CPU time, %"),
  SNAPSHOTS("Snapshots of the leaders since the start"),
  P99("p99 latency, ms"),
  FAILED("Commands that failed"),
  PAUSED_LED("Groups led by a node that pauses for 1.2 s"),
  PAUSED_OWN("Elections in those groups"),
  PAUSED_OTHERS("Elections in the other groups"),
  KILLED_LED("Groups led by a node that is killed"),
  RECOVERED("Until all are led again, s"),
  RESTART_JVM("Restart of all: until the JVMs start their hosts, s"),
  RESTART_STORAGE("Until the storage is open, s"),
  RESTART_ANSWER("Until the called groups have answered, s"),
  OF_STORAGE("The same as a multiple of the time until the storage is open"),
  RESTART_LEADERS("Until all have a leader, s"),
  AFTER_COLLECTION("Recovery from a full collection on each host, s"),
  AFTER_PAUSE("Recovery from a pause of 3 s on one host, s"),
  AFTER_KILL("Recovery from a kill and restart of one host, s"),
  AFTER_RESTART("Recovery from a kill and restart of all hosts, s");

  private final String title;

  Row(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
