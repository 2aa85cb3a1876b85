package io.vertxraft.app.impl.member;

import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.impl.options.OptionLoader;
import io.vertxraft.impl.options.OptionSchema;
import io.vertxraft.server.impl.config.OptionKeys;
import java.lang.System.Logger.Level;
import java.util.Map;

/** Reads the sources of {@link RaftAppOptions}. */
public final class AppOptionSources {
  private static final String PREFIX = "RAFT_";
  private static final String FILE_VARIABLE = PREFIX + "CONFIG";

  private AppOptionSources() {}

  /** Returns a loader without values. */
  public static OptionLoader loader() {
    OptionSchema schema =
        OptionKeys.addProtection(OptionSchema.of(RaftAppOptions.class, "raft"))
            .shorthand("console", OptionKeys::expandConsole)
            .selector("clusterId", "cluster")
            .selector("groupId", "group");
    return new OptionLoader(
        schema, PREFIX, warning -> Logs.of(RaftAppOptions.class).log(Level.WARNING, warning));
  }

  /** Adds the file that {@code RAFT_CONFIG} names, and then the variables. Blocks. */
  public static OptionLoader addEnvironment(OptionLoader given, Map<String, String> environment) {
    String file = environment.getOrDefault(FILE_VARIABLE, "").strip();
    if (!file.isEmpty()) {
      given.addFile(ConfiguredPath.resolve(FILE_VARIABLE, file, ""));
    }
    return given.addEnvironment(environment, FILE_VARIABLE);
  }
}
