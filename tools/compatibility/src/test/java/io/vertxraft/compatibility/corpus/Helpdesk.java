package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.Collections;
import java.util.Date;
import java.util.Hashtable;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Stack;

/** Keeps tickets in JavaBeans with the older classes of the JDK. */
@SuppressWarnings("deprecation") // the JSON state
public final class Helpdesk implements Sample {
  static class Entity {
    private long id;
    private Date created;

    long getId() {
      return id;
    }

    Date getCreated() {
      return created;
    }

    void init(long newId, Date at) {
      id = newId;
      created = at;
    }
  }

  static class Ticket extends Entity {
    private Locale language;
    private List<String> tags = Collections.emptyList();
    private final StringBuilder notes = new StringBuilder();
    private final Stack<String> assignees = new Stack<>();
  }

  static class State {
    final Hashtable<Long, Ticket> tickets = new Hashtable<>();
    final LinkedList<Ticket> unassigned = new LinkedList<>();
    final Properties settings = new Properties();
  }

  record Open(long atMs, Locale language, String tag) implements Write<Long> {}

  record AssignNext(String agent) implements Write<Long> {}

  record Note(long id, String text) implements Write<String> {}

  record Configure(String key, String value) implements Write<Void> {}

  record Show(long id) implements Query<String> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "open",
            Open.class,
            (state, open, ctx) -> {
              Ticket ticket = new Ticket();
              ticket.init(state.tickets.size() + 1L, new Date(open.atMs()));
              ticket.language = open.language();
              if (open.tag() != null) {
                ticket.tags = Collections.singletonList(open.tag());
              }
              state.tickets.put(ticket.getId(), ticket);
              state.unassigned.add(ticket);
              return ticket.getId();
            })
        .write(
            "assign",
            AssignNext.class,
            (state, assign, ctx) -> {
              Ticket ticket = state.unassigned.removeFirst();
              ticket.assignees.push(assign.agent());
              return ticket.getId();
            })
        .write(
            "note",
            Note.class,
            (state, note, ctx) ->
                state
                    .tickets
                    .get(note.id())
                    .notes
                    .append(note.text())
                    .append(state.settings.getProperty("separator", ";"))
                    .toString())
        .writeVoid(
            "configure",
            Configure.class,
            (state, set, ctx) -> state.settings.setProperty(set.key(), set.value()))
        .query(
            "show",
            Show.class,
            (state, query) -> {
              Ticket ticket = state.tickets.get(query.id());
              return ticket == null
                  ? "none"
                  : List.of(
                          ticket.getCreated().toInstant(),
                          ticket.language,
                          ticket.tags,
                          ticket.notes,
                          ticket.assignees)
                      .toString();
            });
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Open(1_900_000_000_123L, Locale.GERMANY, "vpn"),
        new Open(1_900_000_500_000L, Locale.ENGLISH, null),
        new Note(1, "called"),
        new AssignNext("ada"),
        new Configure("separator", "|"),
        new Open(1_900_000_900_000L, Locale.JAPAN, null),
        new Note(1, "solved"),
        new AssignNext("bob"),
        new Note(2, "waiting"));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Show(1), new Show(2), new Show(3));
  }
}
