package io.vertxraft.compatibility.corpus;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Moves documents through approval, and keeps each version of the immutable record. */
@SuppressWarnings("deprecation") // the JSON state
public final class Workflow implements Sample {
  sealed interface Stage {}

  record Draft() implements Stage {}

  record InReview(Set<String> waitingFor) implements Stage {}

  record Approved(LocalDate on) implements Stage {}

  record Document(String title, List<String> reviewers, Stage stage) {
    Document {
      reviewers = List.copyOf(reviewers);
    }

    Document with(Stage next) {
      return new Document(title, reviewers, next);
    }
  }

  static class State {
    final Map<UUID, Document> current = new LinkedHashMap<>();
    final List<Document> versions = new ArrayList<>();

    Document put(UUID id, Document document) {
      current.put(id, document);
      versions.add(document);
      return document;
    }
  }

  record Create(UUID id, String title, List<String> reviewers) implements Write<Document> {}

  record Submit(UUID id) implements Write<Document> {}

  record Approve(UUID id, String reviewer, LocalDate on) implements Write<Document> {}

  record Versions() implements Query<List<Document>> {}

  private static final UUID PLAN = new UUID(1, 1);
  private static final UUID BUDGET = new UUID(2, 2);
  private static final LocalDate TODAY = LocalDate.of(2032, 2, 29);

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "create",
            Create.class,
            (state, create, ctx) ->
                state.put(
                    create.id(), new Document(create.title(), create.reviewers(), new Draft())))
        .write(
            "submit",
            Submit.class,
            (state, submit, ctx) -> {
              Document document = state.current.get(submit.id());
              return state.put(
                  submit.id(),
                  document.with(
                      new InReview(
                          Collections.unmodifiableSet(new LinkedHashSet<>(document.reviewers())))));
            })
        .write(
            "approve",
            Approve.class,
            (state, approve, ctx) -> {
              Document document = state.current.get(approve.id());
              if (!(document.stage() instanceof InReview review)) {
                throw new CommandRefusedException("NOT_IN_REVIEW", document.title());
              }
              Set<String> rest = new LinkedHashSet<>(review.waitingFor());
              rest.remove(approve.reviewer());
              return state.put(
                  approve.id(),
                  document.with(rest.isEmpty() ? new Approved(approve.on()) : new InReview(rest)));
            })
        .query("versions", Versions.class, (state, query) -> state.versions);
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Create(PLAN, "Plan", List.of("zoe", "ada")),
        new Submit(PLAN),
        new Create(BUDGET, "Budget", List.of("bob")),
        new Approve(BUDGET, "bob", TODAY),
        new Approve(PLAN, "ada", TODAY),
        new Submit(BUDGET),
        new Approve(PLAN, "zoe", TODAY),
        new Approve(BUDGET, "bob", TODAY.plusDays(1)));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Versions());
  }
}
