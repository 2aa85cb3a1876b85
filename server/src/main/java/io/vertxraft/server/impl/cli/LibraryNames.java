package io.vertxraft.server.impl.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.options.OptionSchema;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.options.OutsideOptions;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.server.impl.config.OptionKeys;
import io.vertxraft.server.impl.config.ServerOptions;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Gives the files and variables of a server the options of a {@code RaftApp}. */
final class LibraryNames {
  private LibraryNames() {}

  /** Returns the flags with their further names, and the options that have no flag. */
  static OptionSchema addTo(List<String> flags) {
    OptionSchema schema = OptionSchema.ofFlags(flags);
    new TreeMap<>(OptionKeys.BY_FLAG).forEach((flag, key) -> schema.alias(key, flag));
    for (String flag : PeerArguments.PEM_FILES) {
      schema.alias(OptionKeys.BY_FLAG.get(flag) + "s", flag);
    }
    return schema
        .shorthand("console", OptionKeys::expandConsole)
        .selector("clusterId", "cluster")
        .selector("groupId", "group")
        .derive("--http", parts -> address(parts, "127.0.0.1"), "console.host", "console.port")
        .derive(
            PeerArguments.BIND,
            parts -> address(parts, ""),
            "transport.bindHost",
            "transport.bindPort")
        .derive("--snapshot-interval-s", LibraryNames::duration, "snapshots.intervalMs")
        .nest(RaftOptions.class, "raft")
        .include(RaftOptions.class, "raft")
        .inline(RaftOptions.class, "raft")
        .include(GrpcTransportOptions.class, "transport")
        .include(LevelDbOptions.class, "storage", "directory")
        .include(RaftConsoleOptions.class, "console.page")
        .include(RaftMetricsOptions.class, "metrics", "registryName", "sampleIntervalMs")
        .include(
            RaftHostOptions.class, "multiRaft", "clusterId", "nodeId", "nodes", "groupDefaults");
  }

  private static String address(List<String> hostAndPort, String defaultHost) {
    String host = Objects.requireNonNullElse(hostAndPort.get(0), defaultHost).strip();
    return hostAndPort.get(1) == null ? host : OptionText.address(host, hostAndPort.get(1));
  }

  private static String duration(List<String> ms) {
    String name = "snapshots.intervalMs";
    return OptionText.number(name, name, ms.get(0)).toPlainString() + "ms";
  }

  static ServerOptions.Library parse(OutsideOptions outside) {
    return new ServerOptions.Library(
        new LevelDbOptions(outside.included("storage")),
        new RaftMetricsOptions(outside.included("metrics")),
        new RaftHostOptions(outside.included("multiRaft")));
  }

  /** Refuses the options below {@code path} that are set, but that the program has changed. */
  static void requireKept(
      OutsideOptions outside, String path, JsonObject before, JsonObject after) {
    for (String key : outside.included(path).fieldNames()) {
      String name = path + "." + key;
      if (before.getValue(key) instanceof JsonObject nested) {
        requireKept(outside, name, nested, after.getJsonObject(key));
      } else if (!Objects.equals(before.getValue(key), after.getValue(key))) {
        throw new IllegalArgumentException(
            format(
                "%s sets %s, but this server needs %s there: remove it",
                outside.origin(name), name, after.getValue(key)));
      }
    }
  }
}
