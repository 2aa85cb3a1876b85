package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.load.LoadPlan.Operation;
import io.vertxraft.tools.benchmark.member.Shape;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import io.vertxraft.tools.benchmark.report.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The measurements to run.
 *
 * @param fresh whether each round starts new clusters; otherwise the clusters of a shape and
 *     payload are reused, and idle while others are measured
 */
record PeersPlan(
    List<Measure> measures,
    List<Library> libraries,
    List<Shape> shapes,
    List<Integer> payloadBytes,
    List<Integer> inFlight,
    List<Integer> ratesPerSecond,
    List<Integer> groups,
    List<Integer> roundTripsMillis,
    SnapshotPlan snapshots,
    int rounds,
    int seconds,
    int steadySeconds,
    int warmUpSeconds,
    int heapMib,
    boolean fresh,
    List<Path> earlierJars) {
  /** The in-flight limit of an open loop. Further operations queue in the load generator. */
  private static final int OPEN_IN_FLIGHT_MAX = 16_384;

  /** The limit on bytes in flight, which fits every library's window. */
  private static final int IN_FLIGHT_BYTES_MAX = 64 * 1024 * 1024;

  private static final int READ_PAYLOAD_BYTES = 128;
  private static final int LARGE_PAYLOAD_BYTES = 1 << 20;
  private static final int GROUPS_PAYLOAD_BYTES = 128;
  private static final int GROUPS_IN_FLIGHT = 512;
  private static final List<Integer> LARGE_IN_FLIGHT = List.of(1, 8);

  /** Commands, in closed loops and in open ones. */
  List<Scenario> commands(Shape shape, int payloadBytes) {
    List<Scenario> scenarios = closed(Operation.WRITE, shape, true, payloadBytes, inFlight);
    int most = Math.min(OPEN_IN_FLIGHT_MAX, IN_FLIGHT_BYTES_MAX / payloadBytes);
    for (int rate : ratesPerSecond) {
      scenarios.add(
          new Scenario(
              Operation.WRITE,
              shape,
              1,
              true,
              payloadBytes,
              most,
              rate,
              0,
              snapshots.of(payloadBytes, 1)));
    }
    return scenarios;
  }

  List<Scenario> steady() {
    return commands(Shape.B, payloadBytes.get(0));
  }

  List<Scenario> delayed(int roundTripMillis) {
    return commands(Shape.B, payloadBytes.get(0)).stream()
        .map(scenario -> scenario.with(roundTripMillis, scenario.snapshots()))
        .toList();
  }

  List<Scenario> reads() {
    List<Scenario> scenarios =
        closed(Operation.READ_INDEX, Shape.B, true, READ_PAYLOAD_BYTES, inFlight);
    scenarios.addAll(closed(Operation.LEASE, Shape.B, true, READ_PAYLOAD_BYTES, inFlight));
    return scenarios;
  }

  List<Scenario> large() {
    return closed(Operation.WRITE, Shape.B, true, LARGE_PAYLOAD_BYTES, LARGE_IN_FLIGHT);
  }

  List<Scenario> notSynced() {
    return closed(Operation.WRITE, Shape.B, false, payloadBytes.get(0), inFlight);
  }

  /** Numbers of groups, each with clusters of its own. */
  List<Scenario> severalGroups() {
    return groups.stream()
        .map(
            count ->
                new Scenario(
                    Operation.WRITE,
                    Shape.B,
                    count,
                    true,
                    GROUPS_PAYLOAD_BYTES,
                    GROUPS_IN_FLIGHT,
                    0,
                    0,
                    snapshots.of(GROUPS_PAYLOAD_BYTES, count)))
        .toList();
  }

  private List<Scenario> closed(
      Operation operation, Shape shape, boolean synced, int payloadBytes, List<Integer> inFlight) {
    List<Scenario> scenarios = new ArrayList<>();
    SnapshotPlan plan =
        operation == Operation.WRITE ? snapshots.of(payloadBytes, 1) : SnapshotPlan.NONE;
    for (int count : inFlight) {
      scenarios.add(new Scenario(operation, shape, 1, synced, payloadBytes, count, 0, 0, plan));
    }
    return scenarios;
  }

  List<String> jvmOptions() {
    return List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m");
  }
}
