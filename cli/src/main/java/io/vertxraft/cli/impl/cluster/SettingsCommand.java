package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the settings that can be changed at runtime. */
@Command(
    name = "settings",
    description = {
      "Shows or changes the members' election timeout and snapshot settings.",
      "Exit code: 1 if a member did not report its settings, otherwise 0."
    },
    subcommands = SettingsCommand.Change.class,
    mixinStandardHelpOptions = true)
public final class SettingsCommand extends ConsoleCommand {
  SettingsCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    JsonObject answer = console.get("settings", Map.of());
    JsonObject members = answer.getJsonObject("members");
    List<String> ids = List.copyOf(members.fieldNames());
    Map<String, Object[]> rows = new LinkedHashMap<>();
    List<String> heading = new ArrayList<>(List.of("SETTING"));
    List<String> errors = new ArrayList<>();
    for (String id : ids) {
      heading.add(">" + PlainText.text(id));
      JsonObject settings = members.getJsonObject(id);
      if (settings.containsKey("error")) {
        errors.add(PlainText.text(id + ": " + settings.getString("error")));
      } else {
        collect("", settings, rows, heading.size() - 1, ids.size() + 1);
      }
    }
    if (json()) {
      print(answer, out);
    } else {
      Table table = new Table(heading.toArray(String[]::new));
      rows.values().forEach(table::row);
      table.lines().forEach(out::println);
      errors.forEach(out::println);
    }
    return errors.isEmpty() ? ExitCodes.OK : ExitCodes.UNHEALTHY;
  }

  /** Fills one member's column, with dotted names for nested settings. */
  private static void collect(
      String prefix, JsonObject settings, Map<String, Object[]> rows, int column, int columns) {
    for (Map.Entry<String, Object> setting : settings) {
      String name = prefix + setting.getKey();
      if (setting.getValue() instanceof JsonObject nested) {
        collect(name + ".", nested, rows, column, columns);
      } else {
        Object[] row = rows.computeIfAbsent(name, absent -> new Object[columns]);
        row[0] = name;
        row[column] = setting.getValue();
      }
    }
  }

  /** Changes settings. */
  @Command(
      name = "set",
      description = {
        "Changes settings of all members, or of one, until they restart.",
        "  raftctl settings set electionTimeoutMs=2000 snapshots.intervalMs=600000"
      },
      mixinStandardHelpOptions = true)
  static final class Change extends ActionCommand {
    @Parameters(
        arity = "1..*",
        paramLabel = "NAME=VALUE",
        description = "Settings, named as 'raftctl settings' lists them.")
    private List<String> settings;

    @Option(names = "--member", paramLabel = "ID", description = "Only this member (default: all).")
    private String member;

    Change() {}

    @Override
    String action() {
      return "settings";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject().put("set", String.join(",", settings)).put("member", member);
    }
  }
}
