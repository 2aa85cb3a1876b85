package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Explores one scope: {@code ExplorerMain [preset [bound=number ...]]}, such as {@code ExplorerMain
 * broad states=1000000 restarts=0}. Without arguments explores {@link Preset#BROAD}. Exits with 1
 * if a rule is broken, after it has printed the way there; with 2 if the arguments make no sense.
 *
 * <p>Besides each {@link Preset} it accepts the presets for bootstrap, disk loss, membership
 * changes and hosted groups, such as {@code disk-loss}. These have their own bounds; see the
 * explorer guide.
 */
public final class ExplorerMain {
  private ExplorerMain() {}

  /** See the class comment. */
  public static void main(String[] arguments) {
    try {
      System.exit(run(System.out, arguments) ? 0 : 1);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  /**
   * Does what {@link #main} does, without ending the process.
   *
   * @return whether no rule was broken
   * @throws IllegalArgumentException naming the argument that makes no sense
   */
  public static boolean run(PrintStream out, String... arguments) {
    String name = arguments.length > 0 ? arguments[0] : Preset.BROAD.name();
    String wanted = name.toUpperCase(Locale.ROOT).replace('-', '_');
    List<String> bounds = Arrays.stream(arguments).skip(1).toList();
    long start = System.nanoTime();
    Explorer.Progress progress =
        (states, transitions, depth, waiting) ->
            out.printf(
                Locale.ROOT,
                "%,d states, %,d transitions, depth %d, %,d waiting, %,.0f states/s%n",
                states,
                transitions,
                depth,
                waiting,
                states / seconds(start));
    Result result =
        Arrays.stream(GroupPreset.values())
            .filter(preset -> preset.name().equals(wanted))
            .findFirst()
            .map(preset -> explore(out, preset, bounds, progress))
            .orElseGet(() -> explore(out, preset(name), bounds, progress));
    out.printf(Locale.ROOT, "%s%nmarks: %s%n%.1f s%n", result, result.marks(), seconds(start));
    return result.ok();
  }

  private static Preset preset(String name) {
    try {
      return Preset.of(name);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage() + " and " + Arrays.toString(GroupPreset.values()), e);
    }
  }

  private static Result explore(
      PrintStream out, Preset preset, List<String> arguments, Explorer.Progress progress) {
    Bounds.Builder builder = preset.bounds().toBuilder();
    arguments.forEach(argument -> set(builder, argument));
    Bounds bounds = builder.build();
    out.printf(Locale.ROOT, "%s: %s%n", preset, bounds);
    return Explorer.explore(bounds, preset.script(), progress);
  }

  private static Result explore(
      PrintStream out, GroupPreset preset, List<String> arguments, Explorer.Progress progress) {
    Scope scope = preset.scope();
    for (String argument : arguments) {
      scope = scope.with(argument);
    }
    out.printf(Locale.ROOT, "%s: %s%n", preset, scope);
    ExchangeSearch search = new ExchangeSearch(scope, progress);
    Result result = search.run();
    if (scope.hosting() != Hosting.NONE) {
      out.printf(Locale.ROOT, "reached: %s%n", search.milestones());
    }
    return result;
  }

  private static double seconds(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  private static void set(Bounds.Builder builder, String argument) {
    String name = name(argument);
    int value = number(argument);
    switch (name) {
      case "nodes" -> builder.nodes(value);
      case "terms" -> builder.terms(value);
      case "entries" -> builder.entries(value);
      case "values" -> builder.values(value);
      case "timeouts" -> builder.timeouts(value);
      case "heartbeats" -> builder.heartbeats(value);
      case "restarts" -> builder.restarts(value);
      case "duplicates" -> builder.duplicates(value);
      case "slowWrites" -> builder.slowWrites(value);
      case "reprobes" -> builder.reprobes(value);
      case "entriesPerAppend" -> builder.entriesPerAppend(value);
      case "inFlight" -> builder.inFlight(value);
      case "preVoteMessages" -> builder.preVoteMessages(value != 0);
      case "symmetry" -> builder.symmetry(value != 0);
      case "states" -> builder.states(value);
      default ->
          throw new IllegalArgumentException(
              format("unknown bound %s; see the components of %s", name, Bounds.class));
    }
  }

  /** Returns the name in an argument of the form {@code bound=number}. */
  static String name(String argument) {
    int sign = argument.indexOf('=');
    return sign < 0 ? argument : argument.substring(0, sign);
  }

  /** Returns the number in an argument of the form {@code bound=number}. */
  static int number(String argument) {
    try {
      return Integer.parseInt(argument.substring(argument.indexOf('=') + 1));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(argument + " is not of the form bound=number", e);
    }
  }
}
