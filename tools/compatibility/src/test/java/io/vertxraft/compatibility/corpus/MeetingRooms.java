package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Books rooms in the time zones of their users, and releases them with timers. */
@SuppressWarnings("deprecation") // the JSON state
public final class MeetingRooms implements Sample {
  record Booking(
      String owner, ZonedDateTime start, Duration length, List<String> guests, long timer) {}

  static class State {
    final Map<String, ConcurrentNavigableMap<Instant, Booking>> rooms =
        new ConcurrentSkipListMap<>();
    final BitSet busyHours = new BitSet();
    final int[] perWeekday = new int[7];
  }

  record Book(
      String room, String owner, LocalDateTime start, ZoneId zone, int minutes, String guests)
      implements Write<Boolean> {}

  record Release(String room, Instant start) implements Write<String> {}

  record Agenda(String room) implements Query<List<String>> {}

  record Load() implements Query<String> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write("book", Book.class, MeetingRooms::book)
        .write(
            "release",
            Release.class,
            (state, release, ctx) -> {
              Booking booking = state.rooms.get(release.room()).remove(release.start());
              return booking.owner() + " " + ctx.cancel(booking.timer());
            })
        .query(
            "agenda",
            Agenda.class,
            (state, query) ->
                state
                    .rooms
                    .getOrDefault(query.room(), new ConcurrentSkipListMap<>())
                    .values()
                    .stream()
                    .map(each -> each.start() + " " + each.length() + " " + each.guests())
                    .toList())
        .query(
            "load",
            Load.class,
            (state, query) -> state.busyHours + Arrays.toString(state.perWeekday));
  }

  private static boolean book(State state, Book book, WriteContext ctx) {
    ZonedDateTime start = book.start().atZone(book.zone());
    Duration length = Duration.ofMinutes(book.minutes());
    NavigableMap<Instant, Booking> room =
        state.rooms.computeIfAbsent(book.room(), name -> new ConcurrentSkipListMap<>());
    Map.Entry<Instant, Booking> before = room.lowerEntry(start.toInstant().plus(length));
    if (before != null
        && before.getKey().plus(before.getValue().length()).isAfter(start.toInstant())) {
      return false;
    }
    long timer = ctx.schedule(Duration.ofDays(36_500), new Release(book.room(), start.toInstant()));
    room.put(
        start.toInstant(),
        new Booking(
            book.owner(), start, length, Arrays.asList(book.guests().split(",", -1)), timer));
    state.busyHours.set(start.getHour());
    state.perWeekday[start.getDayOfWeek().ordinal()]++;
    return true;
  }

  private static Book at(String room, String owner, int hour, String zone) {
    return new Book(
        room, owner, LocalDateTime.of(2031, 1, 6, hour, 0), ZoneId.of(zone), 90, "zoe," + owner);
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        at("blue", "ada", 10, "Europe/Berlin"),
        at("blue", "bob", 10, "Europe/London"),
        at("blue", "cy", 9, "America/New_York"),
        at("red", "bob", 10, "Europe/London"),
        new Release("blue", Instant.parse("2031-01-06T09:00:00Z")),
        at("blue", "bob", 10, "Europe/London"),
        at("blue", "dee", 8, "Asia/Tokyo"),
        new Release("blue", Instant.parse("2031-01-06T14:00:00Z")));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Agenda("blue"), new Agenda("red"), new Load());
  }
}
