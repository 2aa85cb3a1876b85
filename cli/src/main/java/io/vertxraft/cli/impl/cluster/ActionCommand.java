package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Option;

/** Base class of the commands that run a console action. */
abstract class ActionCommand extends ConsoleCommand {
  static final int ACTION_SECONDS = 120;
  static final Map<String, String> DRY_RUN = Map.of("dryRun", "true");

  @Option(
      names = "--dry-run",
      description = "Show the effect, or why it would be refused, and change nothing.")
  private boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask on a terminal before fault tolerance drops or a node is emptied.")
  private boolean yes;

  /** Returns the action's name in the console API. */
  abstract String action();

  abstract JsonObject parameters();

  /** Returns the member whose console to prefer among several, or null for any. */
  String preferredMember() {
    return null;
  }

  /** Returns whether the action should run; may ask the user of a terminal. */
  boolean isConfirmed(PrintWriter out) throws IOException {
    return true;
  }

  /** Returns whether a dry run precedes the action on a terminal. */
  boolean isPreviewed() {
    return false;
  }

  /** Returns why the user must confirm the effect of that dry run, or null if they need not. */
  String concern(JsonObject effect) {
    return null;
  }

  /** Returns what the running action is waiting for, or null if that is unknown. */
  String progress(ConsoleClient console) {
    return null;
  }

  /** Determines the outcome of an action whose console was lost, or throws {@code lost}. */
  JsonObject recover(ConsoleClient console, ConsoleException lost, Progress progress) {
    throw lost;
  }

  /** Prints the response of a completed action. */
  void printDone(JsonObject answer, PrintWriter out) {
    out.println(PlainText.text(answer.getString("text")));
  }

  /** Returns the exit code of a completed action. */
  int exitCodeDone(JsonObject answer) {
    return ExitCodes.OK;
  }

  /** Waits for what a completed action has started, and returns the response to print. */
  JsonObject follow(ConsoleClient console, JsonObject answer, Progress progress) {
    return answer;
  }

  /** Prints the details of a dry run that would not be refused. */
  void printEffect(JsonObject effect, PrintWriter out) {}

  final boolean isDryRun() {
    return dryRun;
  }

  @Override
  ConsoleClient open(ConnectionOptions to) {
    return to.open(ACTION_SECONDS);
  }

  @Override
  final int execute(ConsoleClient console, PrintWriter out) throws IOException {
    console.reselect(preferredMember());
    Progress progress = new Progress(err());
    JsonObject answer =
        dryRun || yes || !streams().isInteractive()
            ? run(console, dryRun ? DRY_RUN : Map.of(), progress)
            : runConfirmed(console, progress, out);
    if (answer == null) {
      err().println("raftctl: cancelled; nothing was changed");
      return ExitCodes.REFUSED;
    }
    if ("DONE".equals(answer.getString("outcome"))) {
      answer = follow(console, answer, progress);
    }
    if (json()) {
      print(answer, out);
    } else {
      print(answer, console, out);
    }
    return exitCode(answer);
  }

  /** Runs what the user has confirmed, and asks again if that changes. Null means declined. */
  private JsonObject runConfirmed(ConsoleClient console, Progress progress, PrintWriter out)
      throws IOException {
    if (!isConfirmed(out)) {
      return null;
    }
    JsonObject answer = run(console, isPreviewed() ? DRY_RUN : Map.of(), progress);
    while ("DRY_RUN".equals(answer.getString("outcome")) || answer.getBoolean("outdated", false)) {
      JsonObject effect = answer.getJsonObject("effect");
      String concern =
          answer.getBoolean("outdated", false)
              ? "Nothing has run yet: the state has changed since the preview, and this is the effect now."
              : concern(effect);
      if (refusal(answer) == null && concern != null) {
        out.println(PlainText.text(effect.getString("text")));
        out.print(concern + " Continue? [y/N] ");
        out.flush();
        if (!streams().readYes()) {
          return null;
        }
      }
      String version = effect.getString("version");
      answer = run(console, version == null ? Map.of() : Map.of("previewed", version), progress);
    }
    return answer;
  }

  private JsonObject run(ConsoleClient console, Map<String, String> query, Progress progress) {
    try {
      return console.act(
          action(),
          parameters(),
          query,
          running -> {
            progress.begin(running.getString("text"));
            progress.update(() -> progress(console));
          });
    } catch (ConsoleException e) {
      if (!e.isOutcomeUnknown()) {
        throw e;
      }
      return recover(console, e, progress);
    }
  }

  private int exitCode(JsonObject answer) {
    return switch (answer.getString("outcome")) {
      case "DONE" -> exitCodeDone(answer);
      case "DRY_RUN" -> refusal(answer) == null ? ExitCodes.OK : ExitCodes.REFUSED;
      case "REFUSED" -> ExitCodes.REFUSED;
      default -> ExitCodes.USAGE;
    };
  }

  static String refusal(JsonObject answer) {
    return answer.getJsonObject("effect", new JsonObject()).getString("refusal");
  }

  private void print(JsonObject answer, ConsoleClient console, PrintWriter out) {
    String text = PlainText.text(answer.getString("text"));
    switch (answer.getString("outcome")) {
      case "DONE" -> printDone(answer, out);
      case "DRY_RUN" -> {
        String refusal = refusal(answer);
        out.println(
            refusal == null ? "would: " + text : "would be refused: " + PlainText.text(refusal));
        if (refusal == null) {
          printEffect(answer.getJsonObject("effect", new JsonObject()), out);
        }
      }
      default -> {
        String error = answer.getString("error");
        err().println("raftctl: " + (error == null ? text : PlainText.text(error)));
        if (answer.getString("leaderId") != null) {
          err()
              .printf(
                  Locale.ROOT,
                  "raftctl: use the console of the leader %s; %s belongs to another member%n",
                  PlainText.text(answer.getString("leaderId")),
                  console.address());
        }
      }
    }
  }
}
