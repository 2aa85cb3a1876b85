package io.vertxraft.compatibility;

import io.vertx.core.Future;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.RaftModel;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * The models of one application before, during and after the migration of its JSON state, as
 * UPGRADING.md describes it. The first two exist only on the {@link #BRIDGE} release, whose API
 * this build lacks and therefore calls by reflection.
 *
 * @param version that of the JSON model
 * @param calls registers the handlers of the objects
 * @param rowCalls registers the handlers of the rows
 * @param <S> the state of objects
 * @param <R> the state of rows
 */
record JsonMigration<S, R>(
    int version,
    Class<S> type,
    Supplier<S> initial,
    UnaryOperator<RaftModel<S>> calls,
    Snapshots<S> snapshots,
    Class<R> rowType,
    UnaryOperator<RaftModel<R>> rowCalls,
    BiConsumer<S, R> convert) {
  /** The last release that runs a JSON state. */
  static final EarlierRelease BRIDGE = EarlierRelease.COMMIT_9E478FD5;

  /** The directory of the archives that {@link MigrationRecorder} has written. */
  static final Path RECORDED = BRIDGE.file("migrated");

  enum Route {
    ROWS,
    OWN_SNAPSHOTS
  }

  /** What the objects need on the route {@link Route#OWN_SNAPSHOTS}. */
  record Snapshots<S>(
      BiFunction<S, SnapshotWriter, Future<Void>> save,
      Function<SnapshotReader, Future<S>> load,
      ToLongFunction<S> checksum) {
    RaftModel<S> addTo(RaftModel<S> model) {
      return model.snapshots(save, load).checksum(checksum);
    }
  }

  /** Returns the archive of one subject, such as {@code app}, that a route has migrated. */
  static Path archive(Path directory, EarlierRelease release, String subject, Route route) {
    String name = route.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return directory.resolve(release.commit()).resolve(subject + "-" + name + ".zip");
  }

  /** Returns the model that has written the baselines. */
  @SuppressWarnings("unchecked") // the factory's result has the type of its argument
  RaftModel<S> json() throws ReflectiveOperationException {
    Object empty =
        RaftModel.class.getMethod("json", Class.class, Supplier.class).invoke(null, type, initial);
    return calls.apply((RaftModel<S>) empty).version(version);
  }

  /** Returns the model that migrates the state. */
  RaftModel<?> migrating(Route route) throws ReflectiveOperationException {
    if (route == Route.OWN_SNAPSHOTS) {
      return withIdentityMigration(snapshots.addTo(json()).version(version + 1));
    }
    RaftModel<R> managed =
        rowCalls.apply(RaftModel.managed(rowType)).version(version + 1).after(json(), convert);
    return migrated(route).after(managed);
  }

  /** Returns the model for this build. */
  RaftModel<?> migrated(Route route) {
    return (route == Route.ROWS
            ? rowCalls.apply(RaftModel.transactional(rowType))
            : snapshots.addTo(calls.apply(RaftModel.of(initial))))
        .version(versionAfter(route));
  }

  int versionAfter(Route route) {
    return version + (route == Route.ROWS ? 2 : 1);
  }

  /** Returns {@code model.migrate((from, json) -> json)}. */
  private static RaftModel<?> withIdentityMigration(RaftModel<?> model)
      throws ReflectiveOperationException {
    Class<?> migration = Class.forName(RaftModel.class.getName() + "$Migration");
    Object identity =
        Proxy.newProxyInstance(
            migration.getClassLoader(),
            new Class<?>[] {migration},
            (proxy, method, arguments) -> arguments[1]);
    return (RaftModel<?>) RaftModel.class.getMethod("migrate", migration).invoke(model, identity);
  }
}
