package io.vertxraft.examples.benchmark.groups;

/** The figures that are measured for each library and number of groups. */
enum Row {
  START("First start until all have a leader, s"),
  START_ABOVE("The same above one group, s"),
  START_ELECTIONS("Elections until then"),
  START_CPU("CPU time of a process until then, s"),
  LEADERS("Leaders per node"),
  BALANCED("Taken this long after the first start, s"),
  IDLE("Idle CPU per process, cores"),
  IDLE_ABOVE("The same above one group, cores"),
  MESSAGES("Idle messages of all processes per second"),
  HEAP("Heap after a collection, MiB"),
  THREADS("Threads"),
  WRITTEN("Written per node, MiB"),
  THROUGHPUT("Commands per second, all groups busy"),
  OF_ONE_GROUP("The same as a multiple of one group's"),
  OF_PEER("The same as a multiple of SOFAJRaft's"),
  COMMAND_CPU("CPU time of all processes per command, µs"),
  P99("p99 latency, ms"),
  FAILED("Commands that failed"),
  PAUSED_LED("Groups led by a node that pauses for 1.2 s"),
  PAUSED_OWN("Elections in those groups"),
  PAUSED_OTHERS("Elections in the other groups"),
  KILLED_LED("Groups led by a node that is killed"),
  RECOVERED("Until all are led again, s");

  private final String title;

  Row(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
