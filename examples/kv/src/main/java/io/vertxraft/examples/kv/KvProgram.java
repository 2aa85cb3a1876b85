package io.vertxraft.examples.kv;

import io.vertxraft.RaftOptions;
import io.vertxraft.server.impl.cli.GivenOptions;
import io.vertxraft.server.impl.cli.NumberFlag;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.cli.Setting;
import io.vertxraft.server.impl.config.ServerOptions;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** The flags that the key-value server adds to those of every server. */
final class KvProgram implements Program<KvApplication> {
  /** The largest value that {@code --value-bytes-max} allows. */
  static final long VALUE_BYTES_LIMIT = 16L * 1024 * 1024;

  private static final NumberFlag VALUE =
      new NumberFlag(
          "--value-bytes-max",
          "Maximum value size. If members differ, the leader's limit applies.",
          KvServerOptions.DEFAULT_VALUE_BYTES_MAX,
          1,
          VALUE_BYTES_LIMIT);
  private static final NumberFlag STORE =
      new NumberFlag(
          "--store-bytes-max",
          "Capacity of the in-memory store: keys, values and 128 bytes per key. Writes beyond"
              + " it are rejected (507). Each of the --shards gets an equal part.",
          KvServerOptions.DEFAULT_STORE_BYTES_MAX,
          1,
          NumberFlag.LIMIT);
  private static final NumberFlag UPLOADS =
      new NumberFlag(
          "--http-bytes-in-flight-max",
          "Total declared size of concurrent uploads; more are rejected (503) before they are"
              + " read, unless they are small. At least --value-bytes-max, and raised to it if not given.",
          KvServerOptions.DEFAULT_HTTP_BYTES_IN_FLIGHT_MAX,
          1,
          NumberFlag.LIMIT);

  static final List<NumberFlag> FLAGS = List.of(VALUE, STORE, UPLOADS);

  private static final String FOR_A_VALUE = ", to hold a value of --value-bytes-max";

  static final String NAME = "raft-kv";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "Runs one member of a replicated key-value store with an HTTP API.";
  }

  @Override
  public void addFlags(CommandSpec spec) {
    FLAGS.forEach(flag -> flag.addTo(spec));
    ShardArguments.SHARDS.addTo(spec);
    ShardArguments.REPLICAS.addTo(spec);
  }

  @Override
  public KvApplication configure(ServerOptions options, GivenOptions given) {
    long store = STORE.valueIn(given);
    ShardedStore sharded = ShardArguments.parse(given, options.raft(), store);
    long group = sharded == null ? store : sharded.shardBytesMax();
    long value =
        given.has(VALUE.option()) ? VALUE.valueIn(given) : Math.min(VALUE.defaultValue(), group);
    long uploads =
        given.has(UPLOADS.option())
            ? UPLOADS.valueIn(given)
            : Math.max(UPLOADS.defaultValue(), value);
    RaftOptions raft = options.raft();
    raft.setCommandBytesMax((int) value + KvCodec.PUT_OVERHEAD_BYTES_MAX);
    if (raft.getProposalBytesInFlightMax() < raft.getCommandBytesMax()) {
      throw Setting.PROPOSAL_BYTES_IN_FLIGHT_MAX
          .flag()
          .outOfRange(
              raft.getProposalBytesInFlightMax(),
              raft.getCommandBytesMax(),
              NumberFlag.LIMIT,
              FOR_A_VALUE);
    }
    if (value > group) {
      throw VALUE.outOfRange(
          value,
          1,
          group,
          ", the size of --store-bytes-max" + (sharded == null ? "" : " divided by --shards"));
    }
    if (uploads < value) {
      throw UPLOADS.outOfRange(uploads, value, NumberFlag.LIMIT, FOR_A_VALUE);
    }
    return new KvApplication((int) value, store, uploads, sharded);
  }
}
