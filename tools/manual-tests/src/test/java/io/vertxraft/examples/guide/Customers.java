package io.vertxraft.examples.guide;

import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.util.List;

class Customers {
  record Customer(long id, String name, String email) {}

  record State(
      StateMap<Long, Customer> customers,
      @Index(of = "customers", by = "email", unique = true) StateIndex<Long, Customer> byEmail,
      StateValue<Long> importedId) {}

  record Import(List<Customer> batch) implements Write<Long> {}

  record ImportedId() implements Query<Long> {}

  record Page(long afterId) implements Query<List<Customer>> {}

  static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .write("import", Import.class, Customers::importBatch)
          .query("importedId", ImportedId.class, (state, query) -> importedId(state))
          .query("page", Page.class, Customers::page);

  static long importBatch(State state, Import write, WriteContext context) {
    long importedId = importedId(state);
    for (Customer customer : write.batch()) {
      if (customer.id() > importedId) { // a repeated batch changes nothing
        state.customers().put(customer.id(), customer);
        importedId = customer.id();
      }
    }
    state.importedId().set(importedId);
    return importedId;
  }

  static long importedId(State state) {
    return state.importedId().getOrDefault(Long.MIN_VALUE);
  }

  static List<Customer> page(State state, Page query) {
    return state.customers().above(query.afterId()).values().limit(1000).toList();
  }
}
