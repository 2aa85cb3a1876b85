package io.vertxraft.console.impl.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.ConsoleTable;
import java.util.List;
import java.util.Locale;

/** An application's table, with the description that it gave when it was added. */
public record AppTable(
    String tab,
    String name,
    String title,
    String description,
    List<ConsoleTable.Column> columns,
    List<ConsoleAction> rowActions,
    List<ConsoleAction> tableActions,
    ConsoleTable source) {

  public static AppTable of(String tab, ConsoleTable table) {
    return new AppTable(
        tab,
        table.name(),
        table.title(),
        table.description(),
        List.copyOf(table.columns()),
        List.copyOf(table.rowActions()),
        List.copyOf(table.tableActions()),
        table);
  }

  JsonObject toJson(boolean withActions) {
    JsonArray shown = new JsonArray();
    for (ConsoleTable.Column column : columns) {
      String type = column.type().name().toLowerCase(Locale.ROOT);
      shown.add(JsonObject.of("key", column.key(), "title", column.title(), "type", type));
    }
    return new JsonObject()
        .put("name", name)
        .put("tab", tab)
        .put("title", title)
        .put("description", description)
        .put("columns", shown)
        .put("rowActions", names(withActions ? rowActions : List.of()))
        .put("tableActions", names(withActions ? tableActions : List.of()));
  }

  static JsonArray names(List<ConsoleAction> actions) {
    return new JsonArray(actions.stream().map(ConsoleAction::name).toList());
  }
}
