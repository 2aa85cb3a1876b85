package io.vertxraft.runtime.host.link;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.spi.GroupCatalog;

/** A host's persistent settings, as named JSON sections. Confined to the host's context. */
public final class HostRecord {
  static final String REGISTRY = "registry";

  private static final int VERSION = 1;

  /**
   * Stops earlier releases, which would give the registry's log to the application's state machine.
   */
  private static final int VERSION_WITH_REGISTRY = 2;

  private final GroupCatalog catalog;
  private final JsonObject json;

  public HostRecord(GroupCatalog catalog) {
    byte[] stored = catalog.hostRecord();
    this.catalog = catalog;
    this.json =
        stored.length == 0
            ? new JsonObject().put("version", VERSION)
            : new JsonObject(Buffer.buffer(stored));
    int version = json.getInteger("version", 0);
    if (version != VERSION && version != VERSION_WITH_REGISTRY) {
      throw new IllegalStateException(
          format(
              "the stored host record has version %s, but this release reads up to version %d: use the release that wrote it",
              json.getValue("version"), VERSION_WITH_REGISTRY));
    }
  }

  /** Returns a copy of a section, which is empty if it was never stored. */
  public JsonObject get(String section) {
    return json.getJsonObject(section, new JsonObject()).copy();
  }

  /** Replaces a section; the future completes when it is durable. */
  public Future<Void> put(String section, JsonObject content) {
    if (section.equals(REGISTRY)) {
      json.put("version", VERSION_WITH_REGISTRY);
    }
    return catalog.putHostRecord(json.put(section, content.copy()).toBuffer().getBytes());
  }
}
