package io.vertxraft.console;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An application's table of locks, with a row action that releases a held lock. */
public class LocksTable implements ConsoleTable {
  private final List<JsonObject> locks = new CopyOnWriteArrayList<>();

  private final ConsoleAction release =
      new ConsoleAction() {
        @Override
        public String name() {
          return "release";
        }

        @Override
        public String title() {
          return "Release";
        }

        @Override
        public String description() {
          return "Takes a lock from its holder.";
        }

        @Override
        public List<ActionParameter> parameters() {
          return List.of(
              new ActionParameter(
                  "lock", "Lock", ActionParameter.Type.TEXT, true, List.of(), null, "Its name."));
        }

        @Override
        public Future<ActionEffect> effect(ActionCall call) {
          return Future.succeededFuture(
              ActionEffect.of(call.view(), "releases " + call.text("lock"), List.of(), null));
        }

        @Override
        public Future<String> run(ActionCall call) {
          locks.removeIf(row -> row.getString("lock").equals(call.text("lock")));
          return Future.succeededFuture("Released " + call.text("lock") + ".");
        }
      };

  /** Adds a row; a lock without a holder cannot be released. */
  public LocksTable with(String lock, String holder) {
    locks.add(JsonObject.of("lock", lock, "holder", holder, "heldMs", 4_200));
    return this;
  }

  @Override
  public String name() {
    return "locks";
  }

  @Override
  public String title() {
    return "Locks";
  }

  @Override
  public List<Column> columns() {
    return List.of(
        Column.text("lock", "Lock"),
        Column.text("holder", "Holder"),
        new Column("heldMs", "Held for", Column.Type.DURATION));
  }

  @Override
  public Future<Page> rows(Query query) {
    return Future.succeededFuture(query.page(locks));
  }

  @Override
  public List<ConsoleAction> rowActions() {
    return List.of(release);
  }

  @Override
  public boolean offers(ConsoleAction action, JsonObject row) {
    return row.getString("holder") != null;
  }
}
