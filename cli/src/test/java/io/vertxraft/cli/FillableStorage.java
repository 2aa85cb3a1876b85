package io.vertxraft.cli;

import io.vertx.core.Future;
import io.vertxraft.spi.DelegatingGroupStorage;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Room;
import io.vertxraft.testkit.MemoryStorage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A storage in memory that reports low disk space on request. */
final class FillableStorage implements RaftStorage {
  private final MemoryStorage memory = new MemoryStorage();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Room room = Room.UNLIMITED;

  void fill() {
    room = new Room(true, 0, "the disk has no free space");
    listeners.forEach(Runnable::run);
  }

  @Override
  public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
    return memory
        .open(identity, context)
        .map(
            group ->
                new DelegatingGroupStorage(group) {
                  @Override
                  public Room room() {
                    return room;
                  }

                  @Override
                  public void roomHandler(Consumer<Room> handler) {
                    listeners.add(() -> context.execute(() -> handler.accept(room)));
                  }
                });
  }

  @Override
  public Future<GroupCatalog> catalog(String clusterId, String nodeId, Executor context) {
    return memory.catalog(clusterId, nodeId, context).map(this::withRoom);
  }

  private GroupCatalog withRoom(GroupCatalog catalog) {
    return (GroupCatalog)
        Proxy.newProxyInstance(
            GroupCatalog.class.getClassLoader(),
            new Class<?>[] {GroupCatalog.class},
            (proxy, method, arguments) -> {
              try {
                return method.getName().equals("room") ? room : method.invoke(catalog, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Override
  public Future<Void> close() {
    return memory.close();
  }
}
