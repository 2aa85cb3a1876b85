package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertxraft.coordination.impl.client.MapWatcher;
import io.vertxraft.coordination.impl.codec.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Builds a view from a watch, sometimes stops reading, and sometimes starts again. */
final class WatchUser implements MapWatcher.Sink {
  private final SimClient self;
  private final MapOracle oracle;
  private final String map;
  private final Bytes prefix;
  private final Map<String, Long> view = new TreeMap<>();
  private final Map<String, Long> newest = new HashMap<>();
  private MapWatcher watcher;
  private long revision;
  private boolean full;

  WatchUser(SimClient self, String map, String prefix) {
    this.self = self;
    this.oracle = self.oracles.maps;
    this.map = map;
    this.prefix = Bytes.of(prefix);
    open();
  }

  private void open() {
    view.clear();
    newest.clear();
    watcher = self.client.watch(map, prefix, this);
  }

  Future<?> disturb() {
    if (self.random.chance(0.3)) {
      return watcher.close().onSuccess(closed -> open());
    }
    full = true;
    return self.delay(self.random.exponential(300))
        .onSuccess(
            over -> {
              full = false;
              watcher.drained();
            });
  }

  @Override
  public void changed(Bytes key, Bytes value, long version) {
    String path = MapOracle.path(map, key);
    Long last = newest.put(path, version);
    self.run.check(
        last == null || last < version,
        Rule.VIEW,
        "%s sees version %d of %s after %d",
        self.id,
        version,
        path,
        last);
    if (value == null) {
      view.remove(path);
    } else {
      oracle.checkValue(self, path, value, version);
      view.put(path, version);
    }
  }

  @Override
  public boolean isFull() {
    self.run.reachedIf(full, Mark.WATCHER_BEHIND);
    return full;
  }

  @Override
  public void consistentAt(long at) {
    self.run.check(at >= revision, Rule.VIEW, "%s goes back from %d to %d", self.id, revision, at);
    revision = at;
    oracle.checkView(self, MapOracle.path(map, prefix), view, at);
  }

  boolean isCurrent() {
    return view.equals(oracle.newest(MapOracle.path(map, prefix)));
  }
}
