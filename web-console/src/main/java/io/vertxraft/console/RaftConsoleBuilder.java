package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.console.impl.actions.RaftActions;
import io.vertxraft.console.impl.http.AppTable;
import io.vertxraft.console.impl.http.ConsoleImpl;
import io.vertxraft.console.impl.http.ConsoleSecurity;
import io.vertxraft.console.impl.http.ConsoleSetup;
import io.vertxraft.console.impl.http.GroupsConsole;
import io.vertxraft.console.impl.http.RowService;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Builds a {@link RaftConsole} with optional features such as actions. Not thread-safe. */
public final class RaftConsoleBuilder {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,39}");

  private final Function<ConsoleSetup, RaftConsole> factory;
  private final Map<String, ConsoleAction> added = new LinkedHashMap<>();
  private final Map<String, Supplier<JsonObject>> settings = new LinkedHashMap<>();
  private final Map<String, AppTable> tables = new LinkedHashMap<>();
  private final Map<String, ConsoleAction> tableActions = new LinkedHashMap<>();
  private RaftConsoleOptions options = new RaftConsoleOptions();
  private ActionAuthorizer authorizer;
  private EntryDecoder decoder;
  private AccessControl access;
  private boolean unprotected;
  private Path auditFile;
  private Supplier<List<String>> warnings = List::of;
  private boolean backups;
  private RowService rows;
  private final List<ConsoleAction> offered = new ArrayList<>();

  private RaftConsoleBuilder(Function<ConsoleSetup, RaftConsole> factory) {
    this.factory = factory;
  }

  static RaftConsoleBuilder ofNode(Vertx vertx, RaftNode node) {
    return new RaftConsoleBuilder(setup -> new ConsoleImpl(vertx, node, setup));
  }

  static RaftConsoleBuilder ofGroups(Vertx vertx, Supplier<? extends Collection<RaftNode>> groups) {
    return new RaftConsoleBuilder(setup -> GroupsConsole.of(vertx, groups, setup));
  }

  static RaftConsoleBuilder ofHost(Vertx vertx, RaftHost host) {
    return new RaftConsoleBuilder(setup -> GroupsConsole.of(vertx, host, setup));
  }

  /** Sets the limits and intervals. The options are copied. */
  public RaftConsoleBuilder options(RaftConsoleOptions options) {
    this.options = new RaftConsoleOptions(options);
    return this;
  }

  /**
   * Requires a role for every request: admin for actions, payloads, the audit log, bundles and
   * backups, read for tables, and monitor for the rest. Without this call the console admits the
   * requests that have a {@linkplain io.vertx.ext.web.RoutingContext#user() user}, and those over
   * loopback that no proxy has forwarded. Closing the console does not close {@code access}.
   */
  public RaftConsoleBuilder accessControl(AccessControl access) {
    this.access = Objects.requireNonNull(access, "access");
    return this;
  }

  /**
   * States that the network is trusted, or that a proxy or handler authenticates the callers
   * without setting a user, so that the console admits every request. Has no effect with {@link
   * #accessControl}.
   */
  public RaftConsoleBuilder unprotected() {
    this.unprotected = true;
    return this;
  }

  /**
   * Keeps the audit log in a file of JSON lines, so that it survives restarts. The file is created
   * at the first entry, and at 2 MiB it replaces its predecessor, which has the suffix {@code .1}.
   * A multi-group console puts the group id and a hyphen before the file name; a host's console
   * also uses the file itself, for the actions on groups and nodes.
   */
  public RaftConsoleBuilder auditFile(Path file) {
    this.auditFile = Objects.requireNonNull(file, "file");
    return this;
  }

  /**
   * Shows warnings about the deployment's security on the page and in {@code raftctl status}.
   *
   * @param warnings called for requests, on their threads; must not block
   */
  public RaftConsoleBuilder securityWarnings(Supplier<List<String>> warnings) {
    this.warnings = Objects.requireNonNull(warnings, "warnings");
    return this;
  }

  /**
   * Enables the built-in actions and those added with {@link #action}. Without this call the action
   * routes do not exist.
   *
   * @param authorizer identifies and authorizes callers
   */
  public RaftConsoleBuilder enableActions(ActionAuthorizer authorizer) {
    this.authorizer = Objects.requireNonNull(authorizer, "authorizer");
    return this;
  }

  /**
   * Lets callers download {@linkplain RaftNode#backup() backups}, which contain all of the group's
   * data; on a host, those of every group. Each request is authorized and audited as the action
   * {@code backup}. Has no effect without {@link #enableActions}.
   */
  public RaftConsoleBuilder enableBackups() {
    this.backups = true;
    return this;
  }

  /** Internal, and may change: applications set {@code console.rows} of a {@code RaftApp}. */
  public RaftConsoleBuilder enableRows(RowService service) {
    this.rows = Objects.requireNonNull(service, "service");
    return this;
  }

  /** Internal, and may change: adds an action of the library, if actions are enabled. */
  public RaftConsoleBuilder offer(ConsoleAction action) {
    offered.add(action);
    return this;
  }

  /**
   * Adds an application-defined action. Requires {@link #enableActions}.
   *
   * @throws IllegalArgumentException if its name is invalid or already in use
   */
  public RaftConsoleBuilder action(ConsoleAction action) {
    requireUnused(action.name());
    added.put(action.name(), action);
    return this;
  }

  /**
   * Adds a table of application data to the page and to {@code api/v1/tables/NAME}. Tables with the
   * same tab title share a tab, in the order in which they were added.
   *
   * @param tab the title of the tab, at most 40 characters
   * @throws IllegalArgumentException if the title is invalid, the table has no columns, or the name
   *     of the table or of one of its actions is invalid or already in use
   */
  public RaftConsoleBuilder table(String tab, ConsoleTable table) {
    if (tab == null || tab.isBlank() || tab.length() > 40) {
      throw new IllegalArgumentException(
          format("tab title '%s' is not valid: use 1 to 40 characters", tab));
    }
    AppTable described = AppTable.of(tab, table);
    String name = described.name();
    requireValid("table", name);
    if (tables.containsKey(name)) {
      throw new IllegalArgumentException(format("a table named '%s' already exists", name));
    }
    if (described.columns().isEmpty()) {
      throw new IllegalArgumentException(format("table '%s' has no columns: add one", name));
    }
    List<ConsoleAction> actions = new ArrayList<>(described.rowActions());
    actions.addAll(described.tableActions());
    for (ConsoleAction action : actions) {
      if (!action.equals(tableActions.get(action.name()))) {
        requireUnused(action.name());
        tableActions.put(action.name(), action);
      }
    }
    tables.put(name, described);
    return this;
  }

  private static void requireValid(String kind, String name) {
    if (name == null || !NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          format(
              "%s name '%s' is not valid: use at most 40 lowercase letters, digits"
                  + " and hyphens",
              kind, name));
    }
  }

  private void requireUnused(String name) {
    requireValid("action", name);
    boolean taken = RaftActions.all().stream().anyMatch(own -> own.name().equals(name));
    if (taken || added.containsKey(name) || tableActions.containsKey(name)) {
      throw new IllegalArgumentException(format("an action named '%s' already exists", name));
    }
  }

  /**
   * Shows command payloads to admins or, without {@link #accessControl}, to everyone whom the
   * console admits. Without this call only the position, type and size of log entries are shown.
   *
   * @param decoder decodes the payloads
   */
  public RaftConsoleBuilder showPayloads(EntryDecoder decoder) {
    this.decoder = Objects.requireNonNull(decoder, "decoder");
    return this;
  }

  /**
   * Adds settings, such as {@code RaftOptions.toJson()}, to diagnostic bundles. Values whose keys
   * suggest a secret are redacted.
   *
   * @param name the key of the settings in the bundle
   * @param settings called for each bundle, on any thread
   */
  public RaftConsoleBuilder describe(String name, Supplier<JsonObject> settings) {
    this.settings.put(name, settings);
    return this;
  }

  /** Creates the console, which starts collecting events. */
  public RaftConsole build() {
    if (authorizer == null && !added.isEmpty()) {
      throw new IllegalStateException(
          format(
              "actions %s were added, but actions are disabled: call"
                  + " enableActions(authorizer)",
              added.keySet()));
    }
    List<ConsoleAction> actions = new ArrayList<>();
    if (authorizer != null) {
      actions.addAll(RaftActions.all());
      // The executor keeps the last action of each name.
      actions.addAll(RaftActions.replaceable());
      actions.addAll(offered);
      actions.addAll(added.values());
      actions.addAll(tableActions.values());
    }
    ConsoleSetup setup =
        new ConsoleSetup(
            options,
            authorizer,
            List.copyOf(actions),
            backups && authorizer != null,
            decoder,
            rows,
            Map.copyOf(settings),
            List.copyOf(tables.values()),
            new ConsoleSecurity(access, unprotected, auditFile, warnings),
            null);
    return factory.apply(setup);
  }
}
