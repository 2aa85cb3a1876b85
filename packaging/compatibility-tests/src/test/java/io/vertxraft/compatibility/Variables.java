package io.vertxraft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import io.vertxraft.Member;
import io.vertxraft.app.AppAccess;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.cli.RaftCtlAccess;
import io.vertxraft.coordination.CoordinationAccess;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordinator.CoordinatorAccess;
import io.vertxraft.examples.kv.KvAccess;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.witness.WitnessProgram;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Tries environment variables and system properties, given as lines {@code reader name option}. */
final class Variables {
  static final Map<String, Program<? extends ServerApplication>> SERVERS =
      Map.of(
          "raft-kv",
          KvAccess.program(),
          "raft-coordinator",
          CoordinatorAccess.program(),
          "raft-witness",
          new WitnessProgram());

  private final CommandLine raftctl = RaftCtlAccess.commandLine();
  private final JsonObject options;

  /** Takes the recorded options, whose values differ from the defaults. */
  Variables(JsonObject options) {
    this.options = options;
    raftctl.setErr(new PrintWriter(Writer.nullWriter()));
  }

  /** Returns whether the variable of a line sets its option. */
  boolean works(String line) throws Exception {
    String[] words = line.split(" ", 3);
    return switch (words[0]) {
      case "raftctl" -> setsRaftCtlFlag(words[1], words[2]);
      case "RaftApp" -> setsOption(RaftAppOptions.class, words[1], words[2]);
      case "Coordination" -> setsOption(CoordinationOptions.class, words[1], words[2]);
      default -> setsServerFlag(SERVERS.get(words[0]), words[1], words[2]);
    };
  }

  private boolean setsRaftCtlFlag(String variable, String flag) throws Exception {
    if (flag.equals("--config")) {
      return !RaftCtlAccess.prepare(raftctl, Map.of(variable, "absent.json"));
    }
    OptionSpec option =
        commands(raftctl)
            .flatMap(command -> Stream.ofNullable(command.getCommandSpec().findOption(flag)))
            .findFirst()
            .orElse(null);
    return option != null
        && RaftCtlAccess.prepare(raftctl, Map.of(variable, "true"))
        && raftctl.getDefaultValueProvider().defaultValue(option) != null;
  }

  static Stream<CommandLine> commands(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().distinct().flatMap(Variables::commands));
  }

  /** Only a server that reads the variable refuses its invalid value. */
  private static boolean setsServerFlag(
      Program<? extends ServerApplication> program, String variable, String flag) {
    Map<String, String> required =
        new HashMap<>(
            Map.of(
                "--id", "n1",
                "--members", program.exampleMembers(),
                "--http", "127.0.0.1:8101",
                "--data", "target/unused"));
    boolean isRequired = required.remove(flag) != null;
    List<String> words = new ArrayList<>();
    required.forEach((name, value) -> words.addAll(List.of(name, value)));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream printer = new PrintStream(output, true, UTF_8);
    int exitCode =
        ServerMain.run(
            program,
            words.toArray(String[]::new),
            Map.of(variable, "?\0:?"),
            printer,
            printer,
            configured -> null);
    return exitCode == ServerMain.USAGE
        && (!isRequired || output.toString(UTF_8).contains(variable));
  }

  private boolean setsOption(Class<?> type, String name, String path) {
    JsonPointer pointer = JsonPointer.from("/" + path.replace('.', '/'));
    Object value = pointer.queryJson(options.getJsonObject(type.getName()));
    Map<String, String> given = Map.of(name, text(value));
    ClassLoader loader = getClass().getClassLoader();
    JsonObject loaded;
    try {
      if (type == RaftAppOptions.class) {
        loaded = AppAccess.load(given).toJson();
      } else if (name.contains(".")) {
        loaded = CoordinationAccess.load(Map.of(), given, loader).toJson();
      } else {
        loaded = CoordinationAccess.load(given, Map.of(), loader).toJson();
      }
    } catch (IllegalArgumentException refused) {
      return false;
    }
    return text(value).equals(text(pointer.queryJson(new JsonObject(loaded.encode()))));
  }

  private static String text(Object value) {
    if (value instanceof JsonArray list) {
      return list.stream().map(Variables::text).collect(Collectors.joining(","));
    }
    if (value instanceof JsonObject json) {
      Member member = new Member(json);
      return member.getNodeId() + "=" + member.getHost() + ":" + member.getPort();
    }
    return String.valueOf(value);
  }
}
