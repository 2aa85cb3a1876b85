package io.vertxraft.server.impl.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Produces the output of {@code --help}, {@code --help TOPIC} and {@code completion}. */
public final class ServerHelp {
  /** The subcommand that prints the completion script. */
  static final String COMPLETION = "completion";

  private static final List<String> HELP = List.of("--help", "-h", "help");

  private ServerHelp() {}

  /** The sections of the option list. */
  private enum Topic {
    MEMBER(
        "Member, group and data directory",
        "--id|--members|--bootstrap|--address|--http|--data|--storage-engine|--cluster-id"
            + "|--group-id|--restart-check|--shards|--replicas|--start-timeout-s|--config|--help|--version"),
    PEERS("Peer addresses and TLS", "--bind|--certs|--tls-.*"),
    SECURITY(
        "HTTPS, credentials and proxies",
        "--credentials|--http-tls-.*|--http-client-ca|--trusted-proxies|--proxy-user-header"
            + "|--allowed-hosts|--admin-actions|--console-url|--unprotected"),
    /** Also has the options that match no topic, which are the program's own. */
    CLIENTS(
        "Clients and their limits",
        "--serve-clients|--http-.*|--stop-delay-ms|--(apply|read)-timeout-ms"),
    LEADER(
        "Elections and leadership",
        "--priorities|--election-.*|--heartbeat-.*|--clock-.*|--transfer-.*|--storage-stall-ms"),
    SNAPSHOTS("Snapshots", "--snapshot.*"),
    REPLICAS("Divergence detection", "--replica-.*|--divergence-.*"),
    LIMITS(
        "Replication and in-flight limits",
        "--(reads|proposals?|append|replication|log|witness)-.*");

    private final String title;
    private final String options;

    Topic(String title, String options) {
      this.title = title;
      this.options = options;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the first topic that matches the option. */
    static Topic of(OptionSpec option) {
      return Arrays.stream(values())
          .filter(topic -> option.names()[0].matches(topic.options))
          .findFirst()
          .orElse(CLIENTS);
    }
  }

  /**
   * Handles a help request.
   *
   * @return the text to print, or null if the command line does not request help
   * @throws IllegalArgumentException if the topic is unknown
   */
  public static String answer(List<String> words, CommandSpec spec) {
    if (!words.isEmpty() && words.get(0).equals(COMPLETION)) {
      return AutoComplete.bash(spec.name(), new CommandLine(spec));
    }
    for (int i = 0; i < words.size(); i++) {
      boolean isAsked = HELP.contains(words.get(i)) && (i == 0 || words.get(i).startsWith("-"));
      if (isAsked) {
        boolean hasTopic = i + 1 < words.size() && !words.get(i + 1).startsWith("-");
        return hasTopic ? text(spec, topic(words.get(i + 1))) : text(spec);
      }
    }
    return null;
  }

  private static Topic topic(String word) {
    return Arrays.stream(Topic.values())
        .filter(topic -> topic.word().equalsIgnoreCase(word))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    String.format(
                        Locale.ROOT,
                        "--help has no topic '%s'; the topics are %s",
                        word,
                        topics())));
  }

  private static String topics() {
    return Arrays.stream(Topic.values()).map(Topic::word).collect(Collectors.joining(", "));
  }

  private static String text(CommandSpec spec) {
    CommandLine.Help help = new CommandLine(spec).getHelp();
    StringBuilder text = new StringBuilder(help.description());
    text.append(
        String.format(
            Locale.ROOT,
            """

        Usage: %1$s --id=<id> --members=<id=host:port,...> --http=<host:port> --data=<directory>
                       [options]
               %1$s --help [%2$s]
               %1$s completion     prints a script for bash and zsh: source <(%1$s completion)
        """,
            spec.name(),
            topics().replace(", ", "|")));
    for (Topic topic : Topic.values()) {
      text.append(text(spec, topic));
    }
    return text.append(help.footer()).toString();
  }

  private static String text(CommandSpec spec, Topic topic) {
    CommandSpec part = CommandSpec.create();
    part.usageMessage().width(spec.usageMessage().width());
    spec.options().stream().filter(option -> Topic.of(option) == topic).forEach(part::addOption);
    return String.format(
        Locale.ROOT,
        "%n%s (%s)%n%s",
        topic.title,
        topic.word(),
        new CommandLine(part).getHelp().optionList());
  }
}
