package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.releases.Design.Flaw;
import io.vertxraft.app.scenarios.releases.Design.Ids;
import io.vertxraft.app.scenarios.releases.Design.Reminder;
import io.vertxraft.app.scenarios.releases.Design.TeamIndex;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;

/** The handlers of a {@link Design}. All designs are meant to give the same replies. */
record Users(Design design) {
  /** With {@code isRare}, it stores the last tier and the largest balance that the row can hold. */
  record Register(long id, String email, int team, String nick, boolean isRare)
      implements Write<Boolean> {}

  record Earn(long id, int amount) implements Write<Long> {}

  record Leave(long id) implements Write<Boolean> {}

  record Remind(long id) implements Write<Void> {}

  record Login(String email) implements Query<Long> {}

  record Balance(long id) implements Query<Long> {}

  record IsRich(long id) implements Query<Boolean> {}

  record Members(int team) implements Query<Long> {}

  <S> RaftModel<S> model(Class<S> state) {
    RaftModel<S> model =
        RaftModel.transactional(state)
            .write(
                "register",
                Register.class,
                (s, w, ctx) -> {
                  if (design.reminder() == Reminder.SCHEDULED) {
                    ctx.schedule(Duration.ofSeconds(5), new Remind(w.id()));
                  }
                  return register(s, w);
                })
            .write("earn", Earn.class, (s, w, ctx) -> earn(s, w))
            .write("leave", Leave.class, (s, w, ctx) -> leave(s, w))
            .query("login", Login.class, (s, q) -> idOf(s, q.email()))
            .query("balance", Balance.class, (s, q) -> balanceOf(users(s).get(q.id())))
            .query("rich", IsRich.class, (s, q) -> isRich(users(s).get(q.id())))
            .query("members", Members.class, (s, q) -> members(s, q.team()));
    if (design.reminder() != Reminder.NONE) {
      model =
          model.writeVoid(
              "remind",
              Remind.class,
              (s, w, ctx) -> {
                if (design.reminder() == Reminder.REPEATED && w.id() > 0) {
                  ctx.schedule(Duration.ofSeconds(4), new Remind(w.id() - 1));
                }
              });
    }
    for (String balance : new String[] {"points", "credit"}) {
      if (design.discards() && !design.row().has(balance)) {
        model = model.discard(design.row().type, balance);
      } else if (design.retires()
          && design.row().has(balance)
          && !balance.equals(design.balance())) {
        model = model.retire(design.row().type, balance, design.balance());
      }
    }
    if (design.retires() && (design.ids() == Ids.DECLARED || design.ids() == Ids.WRITTEN)) {
      model = model.retire(state, "ids");
    }
    return design.discards() && design.ids() == Ids.NONE ? model.discard(state, "ids") : model;
  }

  private boolean register(Object state, Register w) {
    if (users(state).containsKey(w.id()) || idOf(state, w.email()) != null) {
      return false;
    }
    long balance = w.isRare() && design.row() != Design.Row.NARROW ? 1L << 40 : 10;
    Object[] tiers = design.row().type.getRecordComponents()[3].getType().getEnumConstants();
    Object tier = tiers[w.isRare() ? tiers.length - 1 : 0];
    users(state).put(w.id(), user(balance, null, w.email(), w.team(), w.nick(), tier));
    if (design.ids().isWritten()) {
      ids(state).put(w.email(), w.id());
    }
    return true;
  }

  private Long earn(Object state, Earn w) {
    Object old = users(state).get(w.id());
    if (old == null) {
      return null;
    }
    long total = balanceOf(old) + w.amount();
    users(state)
        .put(
            w.id(),
            user(
                total,
                old,
                get(old, "email"),
                get(old, "team"),
                get(old, "nick"),
                get(old, "tier")));
    return total;
  }

  private boolean leave(Object state, Leave w) {
    Object old = users(state).remove(w.id());
    boolean neglects = design.flaw() == Flaw.NEGLECTS_IDS && design.ids() != Ids.READ;
    if (old != null && design.ids().isWritten() && !neglects) {
      ids(state).remove((String) get(old, "email"));
    }
    return old != null;
  }

  private Long idOf(Object state, String email) {
    if (design.ids() == Ids.READ) {
      return ids(state).get(email);
    } else if (design.hasEmailIndex()) {
      return index(state, "byEmail").withPrefix(email).keys().findFirst().orElse(null);
    }
    return users(state)
        .entries()
        .filter(row -> email.equals(get(row.getValue(), "email")))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  private long members(Object state, int team) {
    return design.teamIndex() == TeamIndex.NONE
        ? users(state).values().filter(user -> get(user, "team").equals(team)).count()
        : index(state, "byTeam").withPrefix(team).size();
  }

  private Long balanceOf(Object user) {
    return user == null ? null : balanceOf(user, design.balance());
  }

  private boolean isRich(Object user) {
    String other = design.otherBalance(Flaw.COMPARES_OTHER_BALANCE);
    return user != null
        && balanceOf(user, Objects.requireNonNullElse(other, design.balance())) > 20;
  }

  private static long balanceOf(Object user, String component) {
    Object balance = get(user, component);
    return balance == null ? 0 : Long.parseLong(balance.toString());
  }

  /** Builds a row that has the balance in each component after the given ones. */
  private Object user(long balance, Object old, Object... leading) {
    RecordComponent[] components = design.row().type.getRecordComponents();
    Object[] values = Arrays.copyOf(leading, components.length);
    for (int i = leading.length; i < values.length; i++) {
      Class<?> type = components[i].getType();
      values[i] = balance;
      if (type != Long.class) {
        values[i] = type == String.class ? Long.toString(balance) : (Object) (int) balance;
      }
      String name = components[i].getName();
      if (old != null && name.equals(design.otherBalance(Flaw.NEGLECTS_OTHER_BALANCE))) {
        values[i] = get(old, name);
      }
    }
    try {
      return design.row().type.getDeclaredConstructors()[0].newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @SuppressWarnings("unchecked")
  private static StateMap<Long, Object> users(Object state) {
    return (StateMap<Long, Object>) get(state, "users");
  }

  @SuppressWarnings("unchecked")
  private static StateMap<String, Long> ids(Object state) {
    return (StateMap<String, Long>) get(state, "ids");
  }

  @SuppressWarnings("unchecked")
  private static StateIndex<Long, Object> index(Object state, String name) {
    return (StateIndex<Long, Object>) get(state, name);
  }

  private static Object get(Object record, String component) {
    try {
      return record.getClass().getMethod(component).invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
