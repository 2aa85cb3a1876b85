package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Changes the idempotency keys of a scope or an age, in a group or in all groups of a cluster. */
public abstract class KeysCommand extends ActionCommand {
  private static final String USAGE =
      "Give --scope, --older-than-seconds or both; --dry-run counts the keys. On a host's console it covers all groups, unless --group names one.";

  /** Removes idempotency keys. */
  @Command(
      name = "remove-keys",
      description = {
        "Removes idempotency keys to free the state. A repeat of their writes then takes effect again.",
        USAGE
      },
      mixinStandardHelpOptions = true)
  public static final class Remove extends KeysCommand {
    Remove() {}

    @Override
    String action() {
      return "remove-keys";
    }
  }

  /** Erases the replies of idempotency keys. */
  @Command(
      name = "erase-replies",
      description = {
        "Erases the stored replies of idempotency keys. A repeat is then refused, and has no effect.",
        USAGE
      },
      mixinStandardHelpOptions = true)
  public static final class Erase extends KeysCommand {
    Erase() {}

    @Override
    String action() {
      return "erase-replies";
    }
  }

  @Option(names = "--scope", paramLabel = "SCOPE", description = "Only the keys of this scope.")
  private String scope;

  @Option(
      names = "--older-than-seconds",
      paramLabel = "N",
      description = "Only the keys that were first used so long ago; 0 selects all.")
  private Long olderThanSeconds;

  KeysCommand() {}

  @Override
  final JsonObject parameters() {
    return JsonObject.of("scope", scope, "olderThanSeconds", olderThanSeconds);
  }

  @Override
  final boolean isPreviewed() {
    return true;
  }

  @Override
  final String concern(JsonObject effect) {
    return "This cannot be undone.";
  }
}
