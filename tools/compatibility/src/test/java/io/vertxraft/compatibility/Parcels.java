package io.vertxraft.compatibility;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.compatibility.Orders.Card;
import io.vertxraft.compatibility.Orders.Invoice;
import io.vertxraft.compatibility.Orders.Payment;
import io.vertxraft.compatibility.Orders.Size;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Three releases of the transactional application whose directories are recorded. Names, components
 * and handlers are part of the baselines: add new ones, and change none.
 */
final class Parcels {
  record Position(double latitude, double longitude) {}

  record Address(String city, Position position) {}

  record Content(
      Address to,
      BigDecimal value,
      Optional<String> note,
      List<Payment> payments,
      Set<String> tags,
      Map<Size, List<Integer>> weights) {}

  record Stop(String parcel, long number) {}

  record Post(String id, long keptMs) implements Write<Long> {}

  record Move(String id, String hub) implements Write<Long> {}

  record Return(String id) implements Write<Void> {}

  /** Replies whether the parcel's timer was pending. */
  record Deliver(String id) implements Write<Boolean> {}

  record Describe() implements Query<List<String>> {}

  record ListIndexes() implements Query<List<String>> {}

  record Posted(String id, Payment payment) {}

  record Removed(String id, String why) {}

  /** Has a component and a map that the later releases discard. */
  record First(StateMap<String, Parcel> parcels, StateMap<String, Integer> coupons) {
    record Parcel(Content content, int points) {}

    static final RaftModel<First> MODEL =
        RaftModel.transactional(First.class).write("post", Post.class, First::post);

    private long post(Post post, WriteContext context) {
      parcels.put(post.id(), new Parcel(content(post.id()), 7));
      coupons.put(post.id(), 5);
      return context.revision();
    }
  }

  /** Discards {@code points}, {@code coupons}, and a component that the group has never had. */
  record Second(
      StateMap<String, Parcel> parcels,
      StateMap<Stop, String> stops,
      StateMap<Long, String> history,
      StateValue<Long> posted,
      StateMap<String, Integer> vouchers,
      StateMap<String, Address> labels) {
    record Tracking(int moves) {}

    record Parcel(
        Content content, long session, long timer, Tracking tracking, int bonus, String currency) {}

    static final RaftModel<Second> MODEL =
        RaftModel.transactional(Second.class)
            .discard(Parcel.class, "points")
            .discard(Parcel.class, "stamp")
            .discard(Second.class, "coupons")
            .write("post", Post.class, Second::post)
            // A member rejects a write that it lacks, even as a follower.
            .write("move", Move.class, (state, move, context) -> 0L)
            .writeVoid("return", Return.class, (s, w, ctx) -> s.remove(w.id(), "returned", ctx))
            .write("deliver", Deliver.class, (s, w, ctx) -> s.remove(w.id(), "delivered", ctx))
            .query("describe", Describe.class, (state, query) -> state.describe())
            .event("posted", Posted.class)
            .event("removed", Removed.class)
            .onSessionEnd((state, context) -> {});

    private long post(Post post, WriteContext context) {
      Content content = content(post.id());
      long timer = announce(post, posted, stops, context);
      parcels.put(
          post.id(), new Parcel(content, context.sessionId(), timer, new Tracking(1), 3, "€"));
      vouchers.put(post.id(), 9);
      labels.put(post.id(), content.to());
      return context.revision();
    }

    private boolean remove(String id, String why, WriteContext context) {
      conclude(new Removed(id, why), history, stops, context);
      return context.cancel(parcels.remove(id).timer());
    }

    /** Returns the parts that the third release discards or does not know. */
    private List<String> describe() {
      List<String> lines = new ArrayList<>();
      parcels.forEach(
          (id, parcel) ->
              lines.add("parcel " + id + " bonus " + parcel.bonus() + " " + parcel.currency()));
      labels.forEach((id, label) -> lines.add("label " + id + " " + label.city()));
      vouchers.keys().forEach(id -> lines.add("voucher " + id));
      return lines;
    }
  }

  /**
   * Also discards {@code bonus}, {@code vouchers} and a further component that the group has never
   * had. It does not know {@code currency} and {@code labels}, widens {@code moves} and adds {@code
   * hub}. The baselines since 48659092 were written with its indexes.
   */
  record Third(
      StateMap<String, Parcel> parcels,
      StateMap<Stop, String> stops,
      StateMap<Long, String> history,
      StateValue<Long> posted,
      @Index(
              of = "parcels",
              by = {"content.tags", "content.value"})
          StateIndex<String, Parcel> byTag,
      @Index(of = "parcels", by = "tracking.hub") StateIndex<String, Parcel> byHub,
      @Index(of = "history", by = "value", unique = true, ignoreCase = true)
          StateIndex<Long, String> byOutcome) {
    record Tracking(long moves, String hub) {}

    record Parcel(Content content, long session, long timer, Tracking tracking) {}

    /** Discards no component, so that its leader leaves recorded rows as they are. */
    static final RaftModel<Third> KEEPING =
        RaftModel.transactional(Third.class)
            .discard(Third.class, "coupons")
            .discard(Third.class, "vouchers")
            .write("post", Post.class, Third::post)
            .write("move", Move.class, Third::move)
            .writeVoid("return", Return.class, (s, w, ctx) -> s.remove(w.id(), "returned", ctx))
            .write("deliver", Deliver.class, (s, w, ctx) -> s.remove(w.id(), "delivered", ctx))
            .query("describe", Describe.class, (state, query) -> state.describe())
            .query("listIndexes", ListIndexes.class, (state, query) -> state.listIndexes())
            .event("posted", Posted.class)
            .event("removed", Removed.class)
            .onSessionEnd(Third::sessionEnded);

    static final RaftModel<Third> MODEL =
        KEEPING
            .discard(Parcel.class, "points")
            .discard(Parcel.class, "stamp")
            .discard(Parcel.class, "bonus")
            .discard(Parcel.class, "seal");

    private long post(Post post, WriteContext context) {
      if (parcels.get(post.id()) != null) {
        throw new CommandRefusedException("EXISTS", post.id() + " exists");
      }
      long timer = announce(post, posted, stops, context);
      parcels.put(
          post.id(),
          new Parcel(content(post.id()), context.sessionId(), timer, new Tracking(1, "origin")));
      return context.revision();
    }

    private long move(Move move, WriteContext context) {
      Parcel old = parcels.get(move.id());
      long moves = old.tracking() == null ? 1 : old.tracking().moves() + 1;
      Tracking tracking = new Tracking(moves, move.hub());
      parcels.put(move.id(), new Parcel(old.content(), old.session(), old.timer(), tracking));
      stops.put(new Stop(move.id(), moves), move.hub());
      return moves;
    }

    private boolean remove(String id, String why, WriteContext context) {
      conclude(new Removed(id, why), history, stops, context);
      return context.cancel(parcels.remove(id).timer());
    }

    private void sessionEnded(WriteContext context) {
      parcels.forEach(
          (id, parcel) -> {
            if (parcel.session() == context.sessionId()) {
              remove(id, "abandoned", context);
            }
          });
    }

    /** Looks each stop up, which fails if a key is no longer encoded as it was stored. */
    private List<String> describe() {
      List<String> lines = new ArrayList<>();
      parcels.forEach((id, parcel) -> lines.add("parcel " + id + " " + parcel));
      stops.keys().forEach(stop -> lines.add(stop + " " + stops.get(stop)));
      history.forEach((revision, line) -> lines.add("history " + line + " at " + revision));
      lines.add("posted " + posted.get());
      return lines;
    }

    private List<String> listIndexes() {
      return List.of(
          "byTag " + byTag.withPrefix("z").keys().toList(),
          "byHub " + byHub.keys().toList(),
          "byOutcome " + byOutcome.values().toList());
    }
  }

  private Parcels() {}

  private static Content content(String id) {
    int number = id.length();
    Instant time = Instant.parse("1969-12-31T23:59:57.789Z").plusSeconds(number);
    return new Content(
        new Address("Zürich", new Position(number / 8.0, -8.5)),
        BigDecimal.valueOf(number * 125L - 1_400, 2),
        number % 2 == 0 ? Optional.of("größe ☃") : Optional.empty(),
        List.of(new Card("Zoë", time), new Invoice(LocalDate.of(2030, 2, 28), null)),
        Set.of("z", "a", id),
        Map.of(Size.SMALL, List.of(number, -2), Size.LARGE, List.of()));
  }

  /** Returns the id of the timer that returns the parcel. */
  private static long announce(
      Post post, StateValue<Long> posted, StateMap<Stop, String> stops, WriteContext context) {
    posted.merge(1L, Long::sum);
    stops.put(new Stop(post.id(), 1), "origin");
    context.emit(new Posted(post.id(), content(post.id()).payments().get(0)));
    return context.schedule(Duration.ofMillis(post.keptMs()), new Return(post.id()));
  }

  private static void conclude(
      Removed removed,
      StateMap<Long, String> history,
      StateMap<Stop, String> stops,
      WriteContext context) {
    history.put(context.revision(), removed.id() + " " + removed.why());
    stops.withPrefix(removed.id()).clear();
    context.emit(removed);
  }
}
