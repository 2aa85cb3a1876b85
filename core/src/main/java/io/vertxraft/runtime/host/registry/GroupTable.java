package io.vertxraft.runtime.host.registry;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Registration.Phase;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The registry's groups. Written by its state machine; readable from any thread. */
final class GroupTable {
  private static final int DUPLICATES_NAMED_MAX = 10;

  private record Reservation(long identity, long ticket) {
    static final Reservation NONE = new Reservation(0, 0);
  }

  private final NavigableMap<String, List<Registration>> groups = new ConcurrentSkipListMap<>();
  private final Map<String, Reservation> reservations = new ConcurrentSkipListMap<>();

  /** The numbers of voters that are not those of the charters. A forced recovery keeps them. */
  private final Map<String, Integer> wanted = new ConcurrentSkipListMap<>();

  private final Set<String> ending = new ConcurrentSkipListSet<>();
  private final Set<String> duplicates = new ConcurrentSkipListSet<>();

  private List<Registration> all(String groupId) {
    return groups.getOrDefault(groupId, List.of());
  }

  List<Registration> occupants(String groupId) {
    return all(groupId).stream().filter(Registration::occupies).toList();
  }

  /** Returns the ids that have {@link #occupants}. */
  List<String> occupied() {
    return groups.entrySet().stream()
        .filter(each -> each.getValue().stream().anyMatch(Registration::occupies))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the ids that have a group in the phase {@code ENDING}. */
  Set<String> ending() {
    return ending;
  }

  /** Returns the ids that have a group whose destruction is not decided. */
  List<String> live() {
    return liveAfter("").toList();
  }

  /** Returns those of the {@link #live} ids that follow an id. */
  Stream<String> liveAfter(String after) {
    return groups.tailMap(after, false).keySet().stream()
        .filter(id -> occupants(id).stream().anyMatch(group -> group.phase() != Phase.ENDING));
  }

  /** Returns whether no group was ever registered. */
  boolean isEmpty() {
    return groups.isEmpty();
  }

  /** Returns how many voters a group should have, or 0 if that is not known. */
  int wanted(String groupId) {
    Integer recorded = wanted.get(groupId);
    return recorded != null
        ? recorded
        : occupants(groupId).stream()
            .mapToInt(group -> group.charter().founders().size())
            .max()
            .orElse(0);
  }

  void want(String groupId, long identity, int replicas, boolean replaces) {
    if (occupants(groupId).stream().anyMatch(group -> group.identity() == identity)
        && (replaces || wanted(groupId) == 0)) {
      wanted.put(groupId, replicas);
    }
  }

  /** Records a number of voters for every group that has a lower one. */
  void raise(int replicas) {
    live().stream().filter(id -> wanted(id) < replicas).forEach(id -> wanted.put(id, replicas));
  }

  List<String> duplicates() {
    return duplicates.stream().limit(DUPLICATES_NAMED_MAX).toList();
  }

  IdStatus status(String groupId, long identity, boolean isComplete) {
    Reservation held = reservations.getOrDefault(groupId, Reservation.NONE);
    return new IdStatus(
        occupants(groupId),
        phase(groupId, identity),
        groups.containsKey(groupId),
        held.identity(),
        held.ticket(),
        isComplete);
  }

  private Phase phase(String groupId, long identity) {
    return all(groupId).stream()
        .filter(group -> group.identity() == identity)
        .map(Registration::phase)
        .findAny()
        .orElse(null);
  }

  void reserve(String groupId, long identity, long ticket) {
    if (occupants(groupId).isEmpty()) {
      reservations.putIfAbsent(groupId, new Reservation(identity, ticket));
    }
  }

  void release(String groupId, long identity) {
    reservations.computeIfPresent(groupId, (id, held) -> held.identity() == identity ? null : held);
  }

  /** Registers a new group if its reservation still holds, and returns whether it did. */
  boolean create(String groupId, GroupCharter charter, long ticket) {
    return reservations.remove(groupId, new Reservation(charter.identity(), ticket))
        && occupants(groupId).isEmpty()
        && advance(groupId, new Registration(charter.identity(), Phase.LIVE, charter));
  }

  /** Returns whether {@link #advance} would change anything. Once false, it stays false. */
  boolean isNews(String groupId, Registration group) {
    Phase known = phase(groupId, group.identity());
    // A replica that does not know its identity is taken for one of a known group.
    return known == null
        ? group.identity() != 0 || !groups.containsKey(groupId)
        : known.compareTo(group.phase()) < 0;
  }

  boolean advance(String groupId, Registration group) {
    if (!isNews(groupId, group)) {
      return false;
    }
    List<Registration> next = new ArrayList<>(all(groupId));
    next.removeIf(old -> old.identity() == group.identity() || old.identity() == 0);
    next.add(group);
    put(groupId, next);
    return true;
  }

  private void put(String groupId, List<Registration> all) {
    groups.put(groupId, List.copyOf(all));
    index(ending, groupId, all.stream().anyMatch(group -> group.phase() == Phase.ENDING));
    index(duplicates, groupId, occupants(groupId).size() > 1);
    if (occupants(groupId).isEmpty()) {
      wanted.remove(groupId);
    }
  }

  private static void index(Set<String> ids, String groupId, boolean belongs) {
    if (belongs) {
      ids.add(groupId);
    } else {
      ids.remove(groupId);
    }
  }

  /** Captures the table. The rows are encoded as they are read. */
  Iterator<JsonObject> rows() {
    return Stream.of(
            rows(
                groups, all -> JsonObject.of("groups", JsonLists.array(all, Registration::toJson))),
            rows(
                reservations,
                held -> JsonObject.of("reservedFor", held.identity(), "ticket", held.ticket())),
            rows(wanted, replicas -> JsonObject.of("replicas", replicas)))
        .reduce(Stream::concat)
        .orElseThrow()
        .iterator();
  }

  private static <T> Stream<JsonObject> rows(Map<String, T> byId, Function<T, JsonObject> fields) {
    return List.copyOf(byId.entrySet()).stream()
        .map(each -> JsonObject.of("group", each.getKey()).mergeIn(fields.apply(each.getValue())));
  }

  void load(JsonObject row) {
    String groupId = row.getString("group");
    if (row.containsKey("groups")) {
      put(groupId, JsonLists.objects(row.getJsonArray("groups"), Registration::fromJson));
    } else if (row.containsKey("replicas")) {
      wanted.put(groupId, row.getInteger("replicas"));
    } else {
      reservations.put(groupId, new Reservation(row.getLong("reservedFor"), row.getLong("ticket")));
    }
  }
}
