package io.vertxraft.compatibility;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The application of {@code corpus/OrgChart.zip}. Its JSON state has cycles, because each employee
 * is linked to a manager and to the direct reports.
 */
final class OrgChart {
  static class Employee {
    String name;
    int salary;
    Employee manager;
    final List<Employee> reports = new ArrayList<>();

    int payroll() {
      return salary + reports.stream().mapToInt(Employee::payroll).sum();
    }

    void reportTo(Employee next) {
      if (manager != null) {
        manager.reports.remove(this);
      }
      manager = next;
      if (next != null) {
        next.reports.add(this);
      }
    }
  }

  static class State {
    final Map<String, Employee> staff = new TreeMap<>();

    Map<String, Row> toRows() {
      Map<String, Row> rows = new TreeMap<>();
      staff.forEach(
          (name, each) ->
              rows.put(
                  name, new Row(each.salary, each.manager == null ? null : each.manager.name)));
      return rows;
    }

    Buffer encode() {
      return Json.encodeToBuffer(toRows());
    }

    static State decode(Buffer bytes) {
      JsonObject rows = bytes.toJsonObject();
      State state = new State();
      for (String name : rows.fieldNames()) {
        Employee employee = state.staff.computeIfAbsent(name, first -> new Employee());
        Row row = rows.getJsonObject(name).mapTo(Row.class);
        employee.name = name;
        employee.salary = row.salary();
        employee.reportTo(
            row.manager() == null
                ? null
                : state.staff.computeIfAbsent(row.manager(), first -> new Employee()));
      }
      return state;
    }
  }

  record Row(int salary, String manager) {}

  record Rows(StateMap<String, Row> staff) {
    int hire(Hire hire) {
      staff.put(hire.name(), new Row(hire.salary(), hire.manager()));
      return staff.size();
    }

    void transfer(Transfer transfer) {
      staff.update(transfer.name(), old -> new Row(old.salary(), transfer.manager()));
    }

    List<String> chain(String name) {
      return staff.containsKey(name)
          ? Stream.iterate(name, Objects::nonNull, each -> staff.get(each).manager()).toList()
          : List.of();
    }

    Map<String, Integer> payrolls() {
      Map<String, Integer> payrolls = new TreeMap<>();
      staff.forEach(
          (name, row) ->
              chain(name).forEach(above -> payrolls.merge(above, row.salary(), Integer::sum)));
      return payrolls;
    }
  }

  record Hire(String name, int salary, String manager) implements Write<Integer> {}

  record Transfer(String name, String manager) implements Write<Void> {}

  record Chain(String name) implements Query<List<String>> {}

  record Payrolls() implements Query<Map<String, Integer>> {}

  static final JsonMigration<State, Rows> MIGRATION =
      new JsonMigration<>(
          0,
          State.class,
          State::new,
          OrgChart::register,
          new JsonMigration.Snapshots<>(
              (state, writer) -> writer.write(state.encode()),
              reader -> reader.read().map(State::decode),
              state -> state.encode().toString().hashCode()),
          Rows.class,
          OrgChart::registerRows,
          (state, rows) -> state.toRows().forEach(rows.staff()::put));

  private OrgChart() {}

  private static RaftModel<State> register(RaftModel<State> model) {
    return model
        .write(
            "hire",
            Hire.class,
            (state, hire, ctx) -> {
              Employee employee = new Employee();
              employee.name = hire.name();
              employee.salary = hire.salary();
              employee.reportTo(hire.manager() == null ? null : state.staff.get(hire.manager()));
              state.staff.put(hire.name(), employee);
              return state.staff.size();
            })
        .writeVoid(
            "transfer",
            Transfer.class,
            (state, transfer, ctx) ->
                state.staff.get(transfer.name()).reportTo(state.staff.get(transfer.manager())))
        .query(
            "chain",
            Chain.class,
            (state, query) ->
                Stream.iterate(
                        state.staff.get(query.name()), Objects::nonNull, each -> each.manager)
                    .map(each -> each.name)
                    .toList())
        .query(
            "payrolls",
            Payrolls.class,
            (state, query) -> {
              Map<String, Integer> payrolls = new LinkedHashMap<>();
              state.staff.forEach((name, employee) -> payrolls.put(name, employee.payroll()));
              return payrolls;
            });
  }

  private static RaftModel<Rows> registerRows(RaftModel<Rows> model) {
    return model
        .write("hire", Hire.class, (rows, hire, ctx) -> rows.hire(hire))
        .writeVoid("transfer", Transfer.class, (rows, transfer, ctx) -> rows.transfer(transfer))
        .query("chain", Chain.class, (rows, query) -> rows.chain(query.name()))
        .query("payrolls", Payrolls.class, (rows, query) -> rows.payrolls());
  }

  /**
   * Continues a recording of six writes, and returns the lines that its {@code replies.txt} has.
   */
  static List<String> resume(AppClient client) {
    List<String> lines = new ArrayList<>(queries(client, 6));
    lines.add("7 Transfer: " + Calls.result(client.apply(new Transfer("cy", "bob"))));
    lines.addAll(queries(client, 7));
    lines.add("8 Transfer: " + Calls.result(client.apply(new Transfer("ada", "zoe"))));
    lines.addAll(queries(client, 8));
    return lines;
  }

  private static List<String> queries(AppClient client, int step) {
    return Stream.<Query<?>>of(new Chain("ada"), new Chain("dee"), new Payrolls())
        .map(
            query ->
                step
                    + " "
                    + query.getClass().getSimpleName()
                    + ": "
                    + Calls.result(client.read(query)))
        .toList();
  }
}
