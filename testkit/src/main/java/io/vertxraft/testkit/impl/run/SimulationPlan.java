package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.consensus.Choice;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Everything about a run that is decided before it starts: the group, its environment and the fault
 * schedule. A plan reproduces its run, and unlike a bare seed it survives changes to plan
 * generation. Saved as JSON, it serves as a regression test.
 *
 * @param seed seed of the run's random streams
 * @param ms duration of the fault phase, in virtual milliseconds
 * @param members number of initial members, named n1, n2, …
 * @param options the members' options, without node id and members
 * @param links the network
 * @param machines the machines of the initial members, followed by those of spare nodes
 * @param load the client workload
 * @param choices the points at which members sometimes take an unusual path
 * @param faults the faults, in time order
 * @param ending the members that must serve again after the faults
 */
public record SimulationPlan(
    long seed,
    long ms,
    int members,
    RaftOptions options,
    Links links,
    List<Machine> machines,
    Load load,
    List<Choice> choices,
    List<Fault> faults,
    Ending ending) {

  /**
   * The properties of all links between members.
   *
   * @param delayNanos minimum message delay
   * @param jitterNanos mean additional delay
   * @param connections whether links behave as connections, rather than deliver each message
   *     independently
   * @param drop probability of loss
   * @param duplicate probability of duplication
   * @param late probability of a very late duplicate
   * @param lateMs maximum delay of a late duplicate
   * @param bytesPerSecond bandwidth, 0 for no limit
   */
  public record Links(
      long delayNanos,
      long jitterNanos,
      boolean connections,
      double drop,
      double duplicate,
      double late,
      long lateMs,
      long bytesPerSecond) {}

  /**
   * A member's machine.
   *
   * @param clockRate relative speed of its monotonic clock
   * @param diskNanos duration of an fsync
   * @param priority the member's election priority
   * @param saving the speed of its snapshots
   * @param databaseNanos mean time that a durable state machine takes to persist a change; 0 if the
   *     state machine is not durable
   * @param witness whether the node runs as a witness
   */
  public record Machine(
      double clockRate,
      long diskNanos,
      int priority,
      Saving saving,
      long databaseNanos,
      boolean witness) {
    /** Creates the machine of a data member. */
    public Machine(
        double clockRate, long diskNanos, int priority, Saving saving, long databaseNanos) {
      this(clockRate, diskNanos, priority, saving, databaseNanos, false);
    }

    /** Creates a machine whose state machine is not durable. */
    public Machine(double clockRate, long diskNanos, int priority, Saving saving) {
      this(clockRate, diskNanos, priority, saving, 0);
    }

    /** Returns a copy that runs a witness. */
    public Machine asWitness() {
      return new Machine(clockRate, diskNanos, priority, saving, 0, true);
    }

    private JsonObject toJson() {
      JsonObject json =
          new JsonObject()
              .put("rate", clockRate)
              .put("disk", diskNanos)
              .put("priority", priority)
              .put("database", databaseNanos)
              .put("saving", saving.toJson());
      return witness ? json.put("witness", true) : json;
    }
  }

  /**
   * The speed at which a member saves snapshots.
   *
   * @param nanosPerByte disk time per byte
   * @param pauseNanos mean pause of the state machine before each chunk
   * @param hangs probability that a save never completes
   */
  public record Saving(long nanosPerByte, long pauseNanos, double hangs) {
    /** Saves without delay. */
    public static final Saving QUICK = new Saving(0, 0, 0);

    private JsonObject toJson() {
      return new JsonObject()
          .put("nanosPerByte", nanosPerByte)
          .put("pauseNanos", pauseNanos)
          .put("hangs", hangs);
    }

    private static Saving fromJson(JsonObject json) {
      return json == null
          ? QUICK
          : new Saving(
              json.getLong("nanosPerByte"), json.getLong("pauseNanos"), json.getDouble("hangs"));
    }
  }

  /**
   * The client workload.
   *
   * @param commandsPerSecond total rate of all clients
   * @param keys number of keys
   * @param paddingMax maximum number of bytes added to a command
   * @param sessions whether clients use sessions, over a separate network
   * @param streams whether they also write command streams in those sessions
   * @param evaluatedFrom the application version from which leaders evaluate the commands; -1 if
   *     they never do
   */
  public record Load(
      double commandsPerSecond,
      int keys,
      int paddingMax,
      boolean sessions,
      boolean streams,
      int evaluatedFrom) {
    /** Creates a load that no leader evaluates. */
    public Load(
        double commandsPerSecond, int keys, int paddingMax, boolean sessions, boolean streams) {
      this(commandsPerSecond, keys, paddingMax, sessions, streams, -1);
    }

    /** Creates a load without sessions. */
    public Load(double commandsPerSecond, int keys, int paddingMax) {
      this(commandsPerSecond, keys, paddingMax, false, false);
    }

    /** Creates a load without streams. */
    public Load(double commandsPerSecond, int keys, int paddingMax, boolean sessions) {
      this(commandsPerSecond, keys, paddingMax, sessions, false);
    }

    /** Returns a copy with another rate. */
    public Load withRate(double newCommandsPerSecond) {
      return new Load(newCommandsPerSecond, keys, paddingMax, sessions, streams, evaluatedFrom);
    }

    private JsonObject toJson() {
      JsonObject json =
          new JsonObject()
              .put("commandsPerSecond", commandsPerSecond)
              .put("keys", keys)
              .put("paddingMax", paddingMax)
              .put("sessions", sessions)
              .put("streams", streams);
      return evaluatedFrom < 0 ? json : json.put("evaluatedFrom", evaluatedFrom);
    }
  }

  /**
   * The permanent state of the environment after the fault phase.
   *
   * @param core a majority of members that are up, healthy and connected
   * @param down members that stay down
   * @param cuts pairs of members whose link from the first to the second stays cut
   */
  public record Ending(List<String> core, List<String> down, List<List<String>> cuts) {
    /** Copies the lists. */
    public Ending {
      core = List.copyOf(core);
      down = List.copyOf(down);
      cuts = cuts.stream().map(List::copyOf).toList();
    }
  }

  /** Copies the lists. */
  public SimulationPlan {
    machines = List.copyOf(machines);
    choices = List.copyOf(choices);
    faults = List.copyOf(faults);
    if (members < 1 || machines.size() < members) {
      throw new IllegalArgumentException(
          format(
              "a plan needs a machine for each member, but has %d for %d",
              machines.size(), members));
    }
  }

  /** Returns the number of nodes that are not initial members. */
  public int spares() {
    return machines.size() - members;
  }

  /** Returns the ids of the initial members. */
  public List<String> nodeIds() {
    List<String> ids = new ArrayList<>();
    for (int i = 1; i <= members; i++) {
      ids.add("n" + i);
    }
    return ids;
  }

  /** Returns the ids of the nodes that run as witnesses. */
  Set<String> witnesses() {
    return IntStream.range(0, machines.size())
        .filter(i -> machines.get(i).witness())
        .mapToObj(i -> "n" + (i + 1))
        .collect(Collectors.toSet());
  }

  /** Returns the members that may lose their data. The others together never lose any. */
  Set<String> fragile() {
    Set<String> fragile = new TreeSet<>();
    for (Fault fault : faults) {
      if (fault.kind().family() == FaultFamily.DAMAGE || isAboutDirectories(fault)) {
        fragile.add(fault.node());
      }
    }
    return fragile;
  }

  private static boolean isAboutDirectories(Fault fault) {
    return switch (fault.kind()) {
      case EMPTY_DISK, PUT_DISK_BACK, SWAP_DISK, MOUNT_FOREIGN_DISK, MOUNT_TWIN_DISK -> true;
      default -> false;
    };
  }

  /** Returns a copy with other faults. */
  public SimulationPlan withFaults(List<Fault> newFaults) {
    return new SimulationPlan(
        seed, ms, members, options, links, machines, load, choices, newFaults, ending);
  }

  /** Returns whether the plan has a fault of this kind. */
  boolean has(FaultKind kind) {
    return faults.stream().anyMatch(fault -> fault.kind() == kind);
  }

  /** Returns whether the membership may change. */
  boolean changesMembers() {
    return spares() > 0
        || faults.stream()
            .anyMatch(
                fault ->
                    fault.kind() == FaultKind.RESIZE || fault.kind() == FaultKind.CHANGE_MEMBERS);
  }

  /** Returns the longest election timeout that any node has at any time, in milliseconds. */
  long electionTimeoutMsMax() {
    return faults.stream()
        .filter(
            fault ->
                fault.kind() == FaultKind.SET_ELECTION_TIMEOUT
                    || fault.kind() == FaultKind.RECONFIGURE)
        .mapToLong(Fault::value)
        .reduce(options.getElectionTimeoutMs(), Math::max);
  }

  /** Returns this plan without what the checked specification lacks: snapshots and other disks. */
  SimulationPlan withinSpecification() {
    SnapshotOptions none =
        new SnapshotOptions(options.getSnapshots()).setEntries(0).setLogBytes(0).setIntervalMs(0);
    return withFaults(faults.stream().filter(SimulationPlan::isSpecified).toList())
        .withOptions(new RaftOptions(options).setSnapshots(none));
  }

  private static boolean isSpecified(Fault fault) {
    return switch (fault.kind()) {
      // These take snapshots.
      case TAKE_SNAPSHOT, PART_MEMBERS, REPAIR_REPLICA -> false;
      case LOSE_DISK, MISDIRECT, CHANGE_WITH_DISTANT_MEMBER -> false;
      default -> !isAboutDirectories(fault) && !fault.kind().isOperation();
    };
  }

  /** Returns a copy with another duration, without the faults beyond its end. */
  public SimulationPlan withMs(long newMs) {
    List<Fault> within = faults.stream().filter(fault -> fault.atMs() <= newMs).toList();
    return new SimulationPlan(
        seed, newMs, members, options, links, machines, load, choices, within, ending);
  }

  /** Returns a copy with other member options. */
  public SimulationPlan withOptions(RaftOptions newOptions) {
    return new SimulationPlan(
        seed, ms, members, newOptions, links, machines, load, choices, faults, ending);
  }

  /** Returns a copy with other links. */
  public SimulationPlan withLinks(Links newLinks) {
    return new SimulationPlan(
        seed, ms, members, options, newLinks, machines, load, choices, faults, ending);
  }

  /** Returns a copy with another load. */
  public SimulationPlan withLoad(Load newLoad) {
    return new SimulationPlan(
        seed, ms, members, options, links, machines, newLoad, choices, faults, ending);
  }

  /** Returns a copy with other choices. */
  public SimulationPlan withChoices(List<Choice> newChoices) {
    return new SimulationPlan(
        seed, ms, members, options, links, machines, load, newChoices, faults, ending);
  }

  /** Returns a copy with another ending. */
  public SimulationPlan withEnding(Ending newEnding) {
    return new SimulationPlan(
        seed, ms, members, options, links, machines, load, choices, faults, newEnding);
  }

  /** Converts the plan to JSON; see {@link #fromJson}. */
  public JsonObject toJson() {
    JsonArray machineList = new JsonArray();
    machines.forEach(machine -> machineList.add(machine.toJson()));
    JsonArray choiceList = new JsonArray();
    choices.forEach(choice -> choiceList.add(choice.name()));
    JsonArray faultList = new JsonArray();
    faults.forEach(fault -> faultList.add(fault.toJson()));
    return new JsonObject()
        .put("seed", seed)
        .put("ms", ms)
        .put("members", members)
        .put("options", options.toJson())
        .put(
            "links",
            new JsonObject()
                .put("delayNanos", links.delayNanos)
                .put("jitterNanos", links.jitterNanos)
                .put("connections", links.connections)
                .put("drop", links.drop)
                .put("duplicate", links.duplicate)
                .put("late", links.late)
                .put("lateMs", links.lateMs)
                .put("bytesPerSecond", links.bytesPerSecond))
        .put("machines", machineList)
        .put("load", load.toJson())
        .put("choices", choiceList)
        .put("faults", faultList)
        .put(
            "ending",
            new JsonObject()
                .put("core", new JsonArray(ending.core))
                .put("down", new JsonArray(ending.down))
                .put("cuts", new JsonArray(ending.cuts.stream().map(JsonArray::new).toList())));
  }

  /**
   * Reads a plan that {@link #toJson} wrote.
   *
   * @throws IllegalArgumentException if a field is missing or invalid
   */
  public static SimulationPlan fromJson(JsonObject json) {
    for (String field :
        List.of("seed", "ms", "members", "options", "links", "machines", "load", "ending")) {
      if (!json.containsKey(field)) {
        throw new IllegalArgumentException("the plan of a simulation needs '" + field + "'");
      }
    }
    JsonObject links = json.getJsonObject("links");
    JsonObject load = json.getJsonObject("load");
    JsonObject ending = json.getJsonObject("ending");
    return new SimulationPlan(
        json.getLong("seed"),
        json.getLong("ms"),
        json.getInteger("members"),
        new RaftOptions(json.getJsonObject("options")),
        new Links(
            links.getLong("delayNanos"),
            links.getLong("jitterNanos"),
            links.getBoolean("connections"),
            links.getDouble("drop"),
            links.getDouble("duplicate"),
            links.getDouble("late"),
            links.getLong("lateMs"),
            links.getLong("bytesPerSecond")),
        objects(json.getJsonArray("machines")).stream()
            .map(
                m ->
                    new Machine(
                        m.getDouble("rate"),
                        m.getLong("disk"),
                        m.getInteger("priority", 1),
                        Saving.fromJson(m.getJsonObject("saving")),
                        m.getLong("database", 0L),
                        m.getBoolean("witness", false)))
            .toList(),
        new Load(
            load.getDouble("commandsPerSecond"),
            load.getInteger("keys"),
            load.getInteger("paddingMax"),
            load.getBoolean("sessions", false),
            load.getBoolean("streams", false),
            load.getInteger("evaluatedFrom", -1)),
        strings(json.getJsonArray("choices", new JsonArray())).stream()
            .map(Choice::valueOf)
            .toList(),
        objects(json.getJsonArray("faults", new JsonArray())).stream()
            .map(Fault::fromJson)
            .toList(),
        new Ending(
            strings(ending.getJsonArray("core")),
            strings(ending.getJsonArray("down")),
            arrays(ending.getJsonArray("cuts")).stream().map(SimulationPlan::strings).toList()));
  }

  private static List<JsonObject> objects(JsonArray array) {
    List<JsonObject> list = new ArrayList<>();
    for (int i = 0; i < array.size(); i++) {
      list.add(array.getJsonObject(i));
    }
    return list;
  }

  private static List<JsonArray> arrays(JsonArray array) {
    List<JsonArray> list = new ArrayList<>();
    for (int i = 0; i < array.size(); i++) {
      list.add(array.getJsonArray(i));
    }
    return list;
  }

  private static List<String> strings(JsonArray array) {
    return array.stream().map(Object::toString).toList();
  }
}
