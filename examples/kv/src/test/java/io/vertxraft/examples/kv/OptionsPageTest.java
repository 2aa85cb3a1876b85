package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.DrainOptions;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.SessionTableOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.grpc.ClientLimits;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.peer.impl.ConnectionSettings;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the options reference with the option classes and their descriptors. */
class OptionsPageTest {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(\\w+)` \\| (.*?) \\|(.*)\\| (\\S.*) \\|$");

  @ParameterizedTest
  @ValueSource(
      classes = {
        RaftOptions.class,
        RaftHostOptions.class,
        GroupOptions.class,
        DrainOptions.class,
        SnapshotOptions.class,
        SessionTableOptions.class,
        ApplyOptions.class,
        CommandStreamOptions.class,
        SessionOptions.class,
        GrpcTransportOptions.class,
        ClientLimits.class,
        GrpcClientChannelOptions.class,
        LevelDbOptions.class,
        RaftConsoleOptions.class,
        AccessControlOptions.class,
        RaftMetricsOptions.class
      })
  void the_page_has_every_option_with_its_default_range_and_help(Class<?> options)
      throws Exception {
    String page = Files.readString(Path.of("../../docs/guide/options.md"));
    String heading = "\n## " + options.getSimpleName() + "\n";
    assertThat(page).contains(heading);
    String section = page.substring(page.indexOf(heading) + heading.length()).split("\n## ", 2)[0];
    String[] tuning = page.split("\n### " + options.getSimpleName() + "\n", 2);
    if (tuning.length > 1) {
      section += tuning[1].split("\n#", 2)[0];
    }
    Map<String, String> rows = new TreeMap<>();
    SoftAssertions softly = new SoftAssertions();
    for (Matcher row = ROW.matcher(section); row.find(); ) {
      rows.put(row.group(1), row.group(2));
      String name = row.group(1);
      if (row.group(2).matches("[\\d,]+")) {
        OptionTable table = tableOf(options, name);
        String description = row.group(4).replaceAll("\\[(.*?)]\\(.*?\\)", "$1").replace("`", "");
        softly.assertThat(row.group(3).strip()).as(name).isEqualTo(range(table, name));
        softly.assertThat(description).as(name).startsWith(table.describe(name).help());
      }
    }
    assertThat(rows).isEqualTo(defaults(options));
    softly.assertAll();
  }

  private static OptionTable tableOf(Class<?> options, String name) {
    return Stream.<Class<?>>of(options, options.getSuperclass(), ConnectionSettings.class)
        .map(OptionTable::of)
        .filter(table -> table.has(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no @NumericOption"));
  }

  private static String range(OptionTable table, String name) {
    NumericOption option = table.describe(name);
    String zero = option.orZero() ? "0, " : "";
    String min = option.atLeast().isEmpty() ? text(option.min()) : text(option.atLeast());
    if (!option.atMostHalfOf().isEmpty()) {
      return min + " to half of " + text(option.atMostHalfOf());
    }
    return zero
        + (option.max() >= Long.MAX_VALUE / 2 ? "from " + min : min + " to " + text(option.max()));
  }

  private static Map<String, String> defaults(Class<?> type) throws Exception {
    Object options = type.getConstructor().newInstance();
    Map<String, String> defaults = new TreeMap<>();
    for (Method setter : type.getMethods()) {
      String name = setter.getName();
      if (name.startsWith("set") && setter.getParameterCount() == 1) {
        String property = name.substring(3);
        boolean isSwitch = setter.getParameterTypes()[0] == boolean.class;
        Object value = type.getMethod((isSwitch ? "is" : "get") + property).invoke(options);
        defaults.put(
            property.substring(0, 1).toLowerCase(Locale.ROOT) + property.substring(1), text(value));
      }
    }
    return defaults;
  }

  private static String text(Object value) {
    if (value instanceof Number number) {
      return String.format(Locale.ROOT, "%,d", number.longValue());
    }
    boolean isPlain = value instanceof String || value instanceof Boolean || value instanceof Enum;
    // Lists are empty, and options within options have a section of their own.
    return isPlain ? "`" + value + "`" : "–";
  }
}
