package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Links each employee to a manager and to the direct reports. */
@SuppressWarnings("deprecation") // the JSON state
public final class OrgChart implements Sample {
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
  }

  record Hire(String name, int salary, String manager) implements Write<Integer> {}

  record Transfer(String name, String manager) implements Write<Void> {}

  record Chain(String name) implements Query<List<String>> {}

  record Payrolls() implements Query<Map<String, Integer>> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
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

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Hire("zoe", 900, null),
        new Hire("bob", 500, "zoe"),
        new Hire("ada", 300, "bob"),
        new Hire("cy", 400, "zoe"),
        new Transfer("ada", "cy"),
        new Hire("dee", 100, "ada"),
        new Transfer("cy", "bob"),
        new Transfer("ada", "zoe"));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Chain("ada"), new Chain("dee"), new Payrolls());
  }
}
