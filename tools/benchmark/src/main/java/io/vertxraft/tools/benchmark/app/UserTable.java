package io.vertxraft.tools.benchmark.app;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;

/** The same users without indexes, with two that the handlers maintain, and with two declared. */
enum UserTable {
  UNINDEXED(Unindexed.class),
  HAND_KEPT(HandKept.class),
  DECLARED(Declared.class);

  private static final int ADDED_PER_WRITE = 1_000;
  private static final int CITIES = 1_000;
  private static final String BIOGRAPHY = "x".repeat(150);

  /** About 240 bytes. */
  record User(String name, String email, String city, String profile, long logins) {}

  /** Adds the users with the ids in a range, whose end is exclusive. */
  record Add(int from, int to) implements Write<Void> {}

  /** Changes both indexed components. */
  record Move(long id, long number) implements Write<Void> {}

  /** Changes neither. */
  record LogIn(long id) implements Write<Void> {}

  record Find(String email) implements Query<User> {}

  interface Users {
    StateMap<Long, User> users();

    /** Replaces a user; {@code old} is null for a new one. */
    default void store(long id, User old, User user) {
      users().put(id, user);
    }

    default User find(String email) {
      throw new UnsupportedOperationException("there is no index");
    }
  }

  record Unindexed(StateMap<Long, User> users) implements Users {}

  record Resident(String city, long id) {}

  record HandKept(
      StateMap<Long, User> users,
      StateMap<String, Long> byEmail,
      StateMap<Resident, Boolean> byCity)
      implements Users {
    @Override
    public void store(long id, User old, User user) {
      if (old == null || !old.email().equals(user.email())) {
        if (byEmail.containsKey(user.email())) {
          throw new CommandRefusedException("TAKEN", "the address is taken");
        }
        if (old != null) {
          byEmail.remove(old.email());
        }
        byEmail.put(user.email(), id);
      }
      if (old == null || !old.city().equals(user.city())) {
        if (old != null) {
          byCity.remove(new Resident(old.city(), id));
        }
        byCity.put(new Resident(user.city(), id), true);
      }
      users.put(id, user);
    }

    @Override
    public User find(String email) {
      Long id = byEmail.get(email);
      return id == null ? null : users.get(id);
    }
  }

  record Declared(
      StateMap<Long, User> users,
      @Index(of = "users", by = "email", unique = true) StateIndex<Long, User> byEmail,
      @Index(of = "users", by = "city") StateIndex<Long, User> byCity)
      implements Users {
    @Override
    public User find(String email) {
      return byEmail.find(email);
    }
  }

  private final Class<? extends Users> state;

  UserTable(Class<? extends Users> state) {
    this.state = state;
  }

  RaftModel<?> model() {
    return RaftModel.transactional(state)
        .writeVoid(
            "add",
            Add.class,
            (s, add, ctx) -> {
              for (long id = add.from(); id < add.to(); id++) {
                s.store(id, null, new User("user-" + id, email(id), city(id), BIOGRAPHY, 1));
              }
            })
        .writeVoid(
            "move",
            Move.class,
            (s, move, ctx) -> {
              User old = s.users().get(move.id());
              s.store(
                  move.id(),
                  old,
                  new User(
                      old.name(),
                      email(move.number()),
                      city(move.number()),
                      old.profile(),
                      old.logins()));
            })
        .writeVoid(
            "logIn",
            LogIn.class,
            (s, login, ctx) -> {
              User old = s.users().get(login.id());
              s.store(
                  login.id(),
                  old,
                  new User(old.name(), old.email(), old.city(), old.profile(), old.logins() + 1));
            })
        .query("find", Find.class, (s, find) -> s.find(find.email()));
  }

  /** Adds the users with the ids from 0, and takes a snapshot. Blocks. */
  static void fill(RaftApp<?> app, int users) {
    for (int from = 0; from < users; from += ADDED_PER_WRITE) {
      app.apply(new Add(from, Math.min(users, from + ADDED_PER_WRITE))).await();
    }
    app.node().snapshot().await();
  }

  /** Returns a different address for each number, in another order than the numbers. */
  static String email(long number) {
    return Integer.toHexString((int) number * 0x9e3779b1) + "@example.com";
  }

  private static String city(long number) {
    return "city-" + number % CITIES;
  }
}
