package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.evolution.RecordedExpiries;
import io.vertxraft.app.impl.index.DeclaredIndexes.Placed;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.console.impl.actions.ReportingAction.Report;
import io.vertxraft.impl.status.OwnAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A step that removes data for good, and so follows the rollout of the release that asks for it.
 */
public sealed interface MaintenanceStep {
  /**
   * The words of a step.
   *
   * @param action its name in the console and in {@code raftctl}
   * @param noun the step, as in "force the deletion"
   * @param differences what two releases disagree on, as in "other discards"
   * @param safeRelease what force states about the release of a member that is down
   */
  record Words(
      String action,
      String title,
      String description,
      String noun,
      String differences,
      String safeRelease) {}

  /** Returns all steps of a transactional model. */
  static List<MaintenanceStep> of(Model<?> model) {
    return List.of(new Deletion(model), new Confirmation(model));
  }

  Model<?> model();

  Words words();

  /** Returns whether the model declares anything that the step applies to. */
  boolean isOffered();

  /** Returns the status attribute in which each process advertises its {@link #digest}. */
  String attribute();

  /** Returns a text that is equal for releases that agree on what the step removes. */
  String digest();

  /** Returns how a dry run counts in one group; empty if it shows no number. */
  Optional<Function<AppClient, Future<Long>>> counter();

  /**
   * Runs the step in one group, and returns its number.
   *
   * @param untilDone repeats a request, and returns its last reply
   */
  Future<Long> run(AppClient group, Function<Write<JsonObject>, Future<JsonObject>> untilDone);

  /**
   * Describes the effect on "the group" or "every group", given the sum of the {@link #counter}.
   */
  String effect(String subject, long count);

  /** Describes the outcome, given the sum of {@link #run}. */
  Report outcome(long count);

  /** Deletes the values that a release discards. Its number is that of the values that are kept. */
  record Deletion(Model<?> model) implements MaintenanceStep {
    @Override
    public Words words() {
      return new Words(
          "delete-discarded",
          "Delete discarded values",
          "Deletes the stored values that this release discards. A rollback then finds them unset.",
          "deletion",
          "discards",
          "lacks the components");
    }

    @Override
    public boolean isOffered() {
      return !model.schema().discardedPaths().isEmpty();
    }

    @Override
    public String attribute() {
      return OwnAttributes.DISCARDS;
    }

    @Override
    public String digest() {
      return model.schema().digestOfDiscards();
    }

    /** Only the deletion itself examines the rows. */
    @Override
    public Optional<Function<AppClient, Future<Long>>> counter() {
      return Optional.empty();
    }

    @Override
    public Future<Long> run(
        AppClient group, Function<Write<JsonObject>, Future<JsonObject>> untilDone) {
      return untilDone.apply(OperatorCalls.Delete.of(model)).map(report -> report.getLong("kept"));
    }

    @Override
    public String effect(String subject, long count) {
      return format(
          "%s deletes its values of %s, which cannot be undone",
          subject, String.join(", ", model.schema().discardedPaths()));
    }

    @Override
    public Report outcome(long kept) {
      String text =
          kept == 0
              ? "the discarded values are deleted"
              : format(
                  "%d discarded values are kept, and all others are deleted. A renamed map stays"
                      + " whole. A value stays if its replacement is unset, because the backfill has"
                      + " missed it or it is outdated. Correct the missed rows, and then discard"
                      + " without a replacement. Do not run that backfill again: it would copy the"
                      + " deleted values. A value also stays if its row exceeds commandBytesMax:"
                      + " raise that option",
                  kept);
      return new Report(text, JsonObject.of("kept", kept));
    }
  }

  /** Lets a new or changed expiry remove rows. Its number is that of the overdue rows. */
  record Confirmation(Model<?> model) implements MaintenanceStep {
    @Override
    public Words words() {
      return new Words(
          "confirm-expiry",
          "Confirm expiry",
          "Lets a new or changed expiry remove the overdue rows. No rollback restores them.",
          "confirmation",
          "expiries",
          "has the same expiries");
    }

    @Override
    public boolean isOffered() {
      return !model.schema().expiries().isEmpty();
    }

    @Override
    public String attribute() {
      return OwnAttributes.EXPIRIES;
    }

    @Override
    public String digest() {
      return RecordedExpiries.digestOf(model.schema());
    }

    @Override
    public Optional<Function<AppClient, Future<Long>>> counter() {
      return Optional.of(this::count);
    }

    /** Counts the overdue rows of one group. */
    public Future<Long> count(AppClient group) {
      return group
          .read(OperatorCalls.CountOverdue.at(Instant.now()))
          .map(count -> count.getLong("rows"));
    }

    @Override
    public Future<Long> run(
        AppClient group, Function<Write<JsonObject>, Future<JsonObject>> untilDone) {
      return count(group)
          .compose(overdue -> untilDone.apply(OperatorCalls.ConfirmExpiry.of(model)).map(overdue));
    }

    @Override
    public String effect(String subject, long overdue) {
      return format(
          "%s expires %s; that removes %d overdue rows at once, which cannot be undone",
          subject,
          model.schema().expiries().stream().map(Placed::subject).collect(joining(", ")),
          overdue);
    }

    @Override
    public Report outcome(long overdue) {
      return new Report(
          format("the expiry is confirmed, and removes %d overdue rows", overdue),
          JsonObject.of("overdue", overdue));
    }
  }
}
