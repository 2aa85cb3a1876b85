package io.vertxraft.app.scenarios.services;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Keeps JSON documents by path, with all their versions. Its classes are what Lombok's {@code
 * Value} generates: final fields, getters, and a constructor without annotations.
 */
public final class ConfigurationStore {
  public static final class VersionKey {
    private final String path;
    private final int version;

    public VersionKey(String path, int version) {
      this.path = path;
      this.version = version;
    }

    public String getPath() {
      return path;
    }

    public int getVersion() {
      return version;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof VersionKey other
          && version == other.version
          && Objects.equals(path, other.path);
    }

    @Override
    public int hashCode() {
      return Objects.hash(path, version);
    }
  }

  public static final class Document {
    private final int version;
    private final JsonObject content;
    private final String author;
    private final Instant savedAt;

    public Document(int version, JsonObject content, String author, Instant savedAt) {
      this.version = version;
      this.content = content;
      this.author = author;
      this.savedAt = savedAt;
    }

    public int getVersion() {
      return version;
    }

    public JsonObject getContent() {
      return content;
    }

    public String getAuthor() {
      return author;
    }

    public Instant getSavedAt() {
      return savedAt;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Document other
          && version == other.version
          && Objects.equals(content, other.content)
          && Objects.equals(author, other.author)
          && Objects.equals(savedAt, other.savedAt);
    }

    @Override
    public int hashCode() {
      return Objects.hash(version, content, author, savedAt);
    }
  }

  /** Merges a patch into a document, if that still has the expected version. */
  public static final class Patch implements Write<Document> {
    private final String path;
    private final int expectedVersion;
    private final JsonObject changes;
    private final String author;
    private final Instant at;

    public Patch(String path, int expectedVersion, JsonObject changes, String author, Instant at) {
      this.path = path;
      this.expectedVersion = expectedVersion;
      this.changes = changes;
      this.author = author;
      this.at = at;
    }

    public String getPath() {
      return path;
    }

    public int getExpectedVersion() {
      return expectedVersion;
    }

    public JsonObject getChanges() {
      return changes;
    }

    public String getAuthor() {
      return author;
    }

    public Instant getAt() {
      return at;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Patch other
          && expectedVersion == other.expectedVersion
          && Objects.equals(path, other.path)
          && Objects.equals(changes, other.changes)
          && Objects.equals(author, other.author)
          && Objects.equals(at, other.at);
    }

    @Override
    public int hashCode() {
      return Objects.hash(path, expectedVersion, changes, author, at);
    }
  }

  public record State(StateMap<String, Document> current, StateMap<VersionKey, Document> history) {}

  public record Revert(String path, int version, String author, Instant at)
      implements Write<Document> {}

  public record Prune(String path, int keepFrom) implements Write<Void> {}

  public record Get(String path) implements Query<JsonObject> {}

  public record Paths(String prefix) implements Query<List<String>> {}

  public record History(String path) implements Query<List<Document>> {}

  public record Changed(VersionKey key, JsonObject content) {}

  private ConfigurationStore() {}

  /** Adds the service's writes, queries and events to a model. */
  public static RaftModel<State> define(RaftModel<State> base) {
    return base.write("patch", Patch.class, ConfigurationStore::patch)
        .write("revert", Revert.class, ConfigurationStore::revert)
        .writeVoid(
            "prune",
            Prune.class,
            (state, prune, ctx) ->
                state
                    .history()
                    .atLeastPrefix(prune.path())
                    .belowPrefix(prune.path(), prune.keepFrom())
                    .clear())
        .query(
            "get",
            Get.class,
            (state, get) -> {
              Document document = state.current().get(get.path());
              return document == null ? null : document.getContent();
            })
        .query(
            "paths",
            Paths.class,
            (state, query) -> state.current().withPrefix(query.prefix()).keys().toList())
        .query(
            "history",
            History.class,
            (state, query) -> state.history().withPrefix(query.path()).reversed().values().toList())
        .event("changed", Changed.class);
  }

  private static Document patch(State state, Patch patch, WriteContext ctx) {
    Document old = state.current().get(patch.getPath());
    int version = old == null ? 0 : old.getVersion();
    if (version != patch.getExpectedVersion()) {
      throw new CommandRefusedException("CONFLICT", "the document has version " + version);
    }
    JsonObject content = old == null ? new JsonObject() : old.getContent().copy();
    content.mergeIn(patch.getChanges(), true);
    return save(
        state,
        patch.getPath(),
        new Document(version + 1, content, patch.getAuthor(), patch.getAt()),
        ctx);
  }

  private static Document revert(State state, Revert revert, WriteContext ctx) {
    Document earlier = state.history().get(new VersionKey(revert.path(), revert.version()));
    if (earlier == null) {
      throw new CommandRefusedException("NOT_FOUND", "there is no such version");
    }
    int next = state.current().get(revert.path()).getVersion() + 1;
    return save(
        state,
        revert.path(),
        new Document(next, earlier.getContent(), revert.author(), revert.at()),
        ctx);
  }

  private static Document save(State state, String path, Document document, WriteContext ctx) {
    var key = new VersionKey(path, document.getVersion());
    state.current().put(path, document);
    state.history().put(key, document);
    ctx.emit(new Changed(key, document.getContent()));
    return document;
  }
}
