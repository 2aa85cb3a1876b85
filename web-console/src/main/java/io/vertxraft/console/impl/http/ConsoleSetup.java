package io.vertxraft.console.impl.http;

import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ActionAuthorizer;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.EntryDecoder;
import io.vertxraft.console.RaftConsoleOptions;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The configuration of a console.
 *
 * @param options limits and intervals
 * @param authorizer authorizes actions, or null if they are disabled
 * @param actions all actions, including the built-in ones
 * @param backups whether backups can be downloaded
 * @param decoder decodes payloads, or null if they are hidden
 * @param rows serves the application's rows, or null if they are hidden
 * @param settings the application's settings for bundles, by name
 * @param tables the application's tables
 * @param security access control, audit file and warnings
 * @param groupsHref the URL of the group list relative to the mount path, or null
 */
public record ConsoleSetup(
    RaftConsoleOptions options,
    ActionAuthorizer authorizer,
    List<ConsoleAction> actions,
    boolean backups,
    EntryDecoder decoder,
    RowService rows,
    Map<String, Supplier<JsonObject>> settings,
    List<AppTable> tables,
    ConsoleSecurity security,
    String groupsHref) {

  /** Returns a copy for one group of a multi-group console. */
  ConsoleSetup within(String groupsHref) {
    return new ConsoleSetup(
        options,
        authorizer,
        actions,
        backups,
        decoder,
        rows,
        settings,
        tables,
        security,
        groupsHref);
  }

  /** Returns a copy with other options. */
  ConsoleSetup with(RaftConsoleOptions other) {
    return new ConsoleSetup(
        other, authorizer, actions, backups, decoder, rows, settings, tables, security, groupsHref);
  }

  boolean hasActions() {
    return authorizer != null;
  }

  boolean hasAudit() {
    return hasActions() || rows != null;
  }

  /** Returns the options for a bundle. The application's suppliers may block. */
  JsonObject describe() {
    JsonObject all = new JsonObject().put("console", options.toJson());
    settings.forEach((name, supplier) -> all.put(name, supplier.get()));
    return all;
  }
}
