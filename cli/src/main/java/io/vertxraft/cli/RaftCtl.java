package io.vertxraft.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.FailureText;
import io.vertxraft.cli.impl.output.StandardStreams;
import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.options.OutsideOptions;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The main class of {@code raftctl}. */
@Command(
    name = "raftctl",
    description = "Inspects and manages Raft groups and their storage.",
    footer = {
      "",
      "Any option can also be set in the environment (--timeout as RAFTCTL_TIMEOUT)",
      "or in the --config file. Flags override the environment, which overrides the",
      "file.",
      ""
    },
    mixinStandardHelpOptions = true,
    versionProvider = RaftCtl.Version.class,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:success",
      "1:data is corrupt, or a group is degraded",
      "2:invalid usage, or the command failed",
      "3:a group has no leader, or it is not safe to stop a member",
      "4:refused by the console: unauthorized, not enabled, or not possible now",
      "5:the console is unreachable, or the outcome of an action is unknown"
    })
public final class RaftCtl implements Runnable {
  /** The prefix of the environment variables. */
  private static final String PREFIX = "RAFTCTL_";

  @Option(
      names = OutsideOptions.CONFIG,
      paramLabel = "FILE",
      scope = CommandLine.ScopeType.INHERIT,
      description = {"A JSON or properties file of options, named without leading dashes."})
  @SuppressWarnings("unused") // Parsed separately, because the file can set other options.
  private Path config;

  @Spec private CommandSpec spec;

  RaftCtl() {}

  /** Runs a command and exits with its code. */
  public static void main(String[] args) {
    System.exit(execute(commandLine(args), args, System.getenv()));
  }

  /** Runs a command and returns its exit code. */
  static int execute(CommandLine raftctl, String[] args, Map<String, String> environment) {
    int code = prepare(raftctl, args, environment);
    return code == ExitCodes.OK ? raftctl.execute(args) : code;
  }

  /**
   * Makes options default to the environment and the configuration file.
   *
   * @return {@link ExitCodes#OK}, or the exit code if the file cannot be read
   */
  static int prepare(CommandLine raftctl, String[] args, Map<String, String> environment) {
    OutsideOptions outside;
    try {
      outside = outside(raftctl, args, environment);
    } catch (IllegalArgumentException e) {
      raftctl.getErr().println("raftctl: " + e.getMessage());
      return ExitCodes.USAGE;
    }
    outside.warnings().forEach(warning -> raftctl.getErr().println("raftctl: warning: " + warning));
    raftctl.setDefaultValueProvider(argument -> value(argument, outside));
    explainFailures(raftctl, outside::origins);
    return ExitCodes.OK;
  }

  /** Consults the other commands only if a name is not an option of this one. */
  private static OutsideOptions outside(
      CommandLine raftctl, String[] args, Map<String, String> environment) {
    Set<String> flags = new TreeSet<>();
    collect(raftctl, flags);
    try {
      OutsideOptions outside = OutsideOptions.read(PREFIX, environment, List.of(args), flags);
      if (outside.warnings().isEmpty()) {
        return outside;
      }
    } catch (IllegalArgumentException e) {
      // Thrown again below, unless another command has the option.
    }
    collect(commandLine(), flags);
    return OutsideOptions.read(PREFIX, environment, List.of(args), flags);
  }

  private static void collect(CommandLine command, Set<String> flags) {
    command.getCommandSpec().options().stream()
        .filter(option -> !option.usageHelp() && !option.versionHelp())
        .map(OptionSpec::longestName)
        .forEach(flags::add);
    command.getSubcommands().values().forEach(below -> collect(below, flags));
  }

  private static String value(ArgSpec argument, OutsideOptions outside) {
    if (!(argument instanceof OptionSpec option) || option.usageHelp() || option.versionHelp()) {
      return null;
    }
    String flag = option.longestName();
    if (option.type() == Path.class) {
      try {
        Path path = outside.path(flag);
        return path == null ? null : path.toString();
      } catch (IllegalArgumentException e) {
        throw new ParameterException(option.command().commandLine(), e.getMessage(), e);
      }
    }
    String value = outside.value(flag, "\n");
    boolean isSwitch = value != null && option.type() == boolean.class;
    return isSwitch ? Boolean.toString(OptionText.bool(flag, value)) : value;
  }

  /** Returns the command line with all subcommands. */
  static CommandLine commandLine() {
    return commandLine(new StandardStreams());
  }

  static CommandLine commandLine(StandardStreams streams) {
    return commandLine(streams, Commands.NAMES);
  }

  /** Returns a command line that can run these arguments. Analyzing all commands is slow. */
  static CommandLine commandLine(String[] args) {
    return commandLineFor(new StandardStreams(), args.length > 0 ? args[0] : "");
  }

  static CommandLine commandLineFor(StandardStreams streams, String command) {
    return commandLine(
        streams, Commands.isSelfContained(command) ? List.of(command) : Commands.NAMES);
  }

  private static CommandLine commandLine(StandardStreams streams, List<String> names) {
    CommandLine raftctl = new CommandLine(new RaftCtl(), streams);
    for (String name : names) {
      raftctl.addSubcommand(name, Commands.type(name));
    }
    // A key may begin with @, and that command reads JSON from @FILE itself.
    raftctl.setExpandAtFiles(!names.equals(List.of("rows")));
    raftctl.registerConverter(Path.class, RaftCtl::path);
    explainFailures(raftctl, message -> "");
    return raftctl;
  }

  private static Path path(String text) {
    try {
      return ConfiguredPath.resolveUrl("the path", text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  /**
   * Installs handlers that print the error first, before any usage text.
   *
   * @param origins returns a suffix that names the variable or file of the options in a message
   */
  private static void explainFailures(CommandLine raftctl, UnaryOperator<String> origins) {
    raftctl
        .setParameterExceptionHandler(
            (failure, args) -> {
              CommandLine command = failure.getCommandLine();
              PrintWriter err = command.getErr();
              String message = failure.getMessage();
              err.println("raftctl: " + message + origins.apply(message));
              UnmatchedArgumentException.printSuggestions(failure, err);
              if (command.getSubcommands().isEmpty()) {
                String name = command.getCommandSpec().qualifiedName();
                err.println(format("raftctl: '%s --help' lists its options", name));
              } else {
                command.usage(err);
              }
              return ExitCodes.USAGE;
            })
        .setExecutionExceptionHandler(
            (failure, command, parsed) -> {
              String message = FailureText.of(failure);
              command.getErr().println("raftctl: " + message + origins.apply(message));
              return failure instanceof ConsoleException console
                  ? console.exitCode()
                  : ExitCodes.USAGE;
            });
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "a command is missing");
  }

  /** Reads the version from the jar's manifest. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = RaftCtl.class.getPackage().getImplementationVersion();
      return new String[] {"raftctl " + (version == null ? "(not packaged)" : version)};
    }
  }
}
