package io.vertxraft.app.testkit;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.evolution.StatePart;
import io.vertxraft.app.impl.evolution.StatePart.Evidence;
import io.vertxraft.app.impl.evolution.Substitution;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.testkit.RecordedUse.Kind;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.app.testkit.impl.RecordedIndex;
import io.vertxraft.impl.json.JsonLists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What a transactional release depends on. It is established when the release is recorded, because
 * the check of the next one no longer has its classes and handlers.
 *
 * @param uses by the path of each container and component
 * @param uncalled the handlers that no recorded call has run, whose uses are therefore unknown
 * @param scheduled the writes that a handler schedules, and the tasks that one enqueues
 * @param discards the paths that the release discards
 * @param reads the recorded queries
 * @param outputs the {@link Replay#checksums} of the calls
 * @param digests the {@link KeyCheck#digestsOf keyed writes}; empty if release 0.0.10 has recorded
 *     them
 * @param unrepeatable names a call that has other results when it is repeated, or is null
 */
record ReleaseFacts(
    Map<String, RecordedUse> uses,
    List<String> uncalled,
    List<String> scheduled,
    List<String> discards,
    List<RecordedIndex> indexes,
    List<Replay.Read> reads,
    List<Integer> outputs,
    List<String> digests,
    String unrepeatable) {

  /** Establishes the facts by repeating the calls with other values in each part of the state. */
  static ReleaseFacts of(
      Model<?> model,
      List<RecordedCall> log,
      List<Replay.Read> reads,
      List<RecordedIndex> indexes) {
    Replay.Script script = new Replay.Script(model, log, reads);
    Replay complete = Replay.of(script);
    String unrepeatable = complete.firstUnrepeatableCall(script).orElse(null);
    Map<String, RecordedUse> uses = new TreeMap<>();
    for (StatePart part : StatePart.of(model.schema())) {
      Supplier<String> dependent =
          () ->
              Substitution.ofSamples(part).stream()
                  .filter(each -> unrepeatable != null || complete.isAffectedBy(each))
                  .flatMap(each -> complete.firstCallChangedBy(script, each).stream())
                  .findFirst()
                  .orElse(null);
      RecordedUse use = useOf(part, complete, unrepeatable, dependent);
      part.paths().forEach(path -> uses.put(path, use));
    }
    List<String> uncalled = new ArrayList<>();
    model.all().stream()
        .filter(each -> each.kind().isCall())
        .forEach(each -> uncalled.add(each.toString()));
    if (model.hasSessionEnd()) {
      uncalled.add(RecordedCall.SESSION_END);
    }
    uncalled.removeAll(complete.called());
    uncalled.sort(null);
    return new ReleaseFacts(
        uses,
        uncalled,
        List.copyOf(complete.scheduled()),
        model.schema().discardedPaths(),
        indexes,
        List.copyOf(reads),
        complete.checksums(),
        KeyCheck.digestsOf(model, log),
        unrepeatable);
  }

  /**
   * Decides how the calls use one part.
   *
   * @param dependent names a call that has other results with other values in it, or returns null
   */
  private static RecordedUse useOf(
      StatePart part, Replay complete, String unrepeatable, Supplier<String> dependent) {
    List<String> writers = complete.callsThat(part::isMaintainedIn);
    // A lookup that has found nothing would have the same result without the container.
    for (Replay.Result result : complete.results()) {
      if (part.isOnlyReadIn(result.access())) {
        return new RecordedUse(Kind.READ, result.call(), writers);
      }
    }
    Evidence evidence = part.isContainer() ? Evidence.OPTIONAL : complete.evidenceOf(part);
    return switch (evidence) {
      case REQUIRED -> new RecordedUse(Kind.REQUIRED, dependent.get(), writers);
      case NO_RECORD -> new RecordedUse(Kind.NEVER_STORED, null, writers);
      case NEVER_SET -> new RecordedUse(Kind.NEVER_SET, null, writers);
      case OPTIONAL -> {
        if (unrepeatable != null) {
          yield new RecordedUse(Kind.UNREPEATABLE, null, writers);
        }
        String call = dependent.get();
        yield new RecordedUse(call == null ? Kind.UNUSED : Kind.READ, call, writers);
      }
    };
  }

  /** Returns whether every handler has run, and none has depended on a part. */
  boolean showsUnused(RecordedUse use) {
    return use.kind() == Kind.UNUSED && uncalled.isEmpty();
  }

  JsonObject toJson() {
    JsonObject byPath = new JsonObject();
    uses.forEach((path, use) -> byPath.put(path, toJson(use)));
    JsonObject json =
        new JsonObject()
            .put("uses", byPath)
            .put("uncalled", array(uncalled))
            .put("scheduled", array(scheduled))
            .put("discards", array(discards))
            .put("indexes", JsonLists.array(indexes, ReleaseFacts::toJson))
            .put("reads", JsonLists.array(reads, ReleaseFacts::toJson))
            .put("outputs", new JsonArray(outputs))
            .put("unrepeatable", unrepeatable);
    return digests.isEmpty() ? json : json.put("digests", array(digests));
  }

  private static JsonObject toJson(Replay.Read read) {
    return RecordedCall.toJson(read.query()).put("position", read.position());
  }

  private static JsonObject toJson(RecordedUse use) {
    return new JsonObject()
        .put("kind", use.kind().name())
        .put("call", use.call())
        .put("writers", array(use.writers()));
  }

  private static JsonObject toJson(RecordedIndex index) {
    return new JsonObject()
        .put("name", index.name())
        .put("of", index.map())
        .put("by", array(index.by()))
        .put("unique", index.isUnique())
        .put("ignoreCase", index.ignoresCase())
        .put("rows", array(index.rows()));
  }

  static ReleaseFacts fromJson(JsonObject json) {
    Map<String, RecordedUse> uses = new TreeMap<>();
    JsonObject byPath = json.getJsonObject("uses");
    for (String path : byPath.fieldNames()) {
      JsonObject use = byPath.getJsonObject(path);
      Kind kind = Kind.valueOf(use.getString("kind"));
      uses.put(path, new RecordedUse(kind, use.getString("call"), texts(use, "writers")));
    }
    return new ReleaseFacts(
        uses,
        texts(json, "uncalled"),
        texts(json, "scheduled"),
        texts(json, "discards"),
        JsonLists.objects(json.getJsonArray("indexes"), ReleaseFacts::indexFrom),
        JsonLists.objects(json.getJsonArray("reads"), ReleaseFacts::readFrom),
        json.getJsonArray("outputs").stream().map(Integer.class::cast).toList(),
        json.containsKey("digests") ? texts(json, "digests") : List.of(),
        json.getString("unrepeatable"));
  }

  private static Replay.Read readFrom(JsonObject json) {
    return new Replay.Read(json.getInteger("position"), RecordedCall.frame(json));
  }

  private static RecordedIndex indexFrom(JsonObject json) {
    return new RecordedIndex(
        json.getString("name"),
        json.getString("of"),
        texts(json, "by"),
        json.getBoolean("unique"),
        json.getBoolean("ignoreCase"),
        new TreeSet<>(texts(json, "rows")));
  }

  private static JsonArray array(Collection<String> texts) {
    return new JsonArray(new ArrayList<>(texts));
  }

  private static List<String> texts(JsonObject json, String name) {
    return json.getJsonArray(name).stream().map(String.class::cast).toList();
  }
}
