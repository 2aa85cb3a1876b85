package io.vertxraft.examples.cluster;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.List;

/** Passes each connection to the next node that accepts it. It knows nothing about sessions. */
final class LoadBalancer extends VerticleBase {
  private static final String HOST = "127.0.0.1";

  private final int port;
  private final List<Integer> nodePorts;
  private NetClient nodes;
  private int next;

  LoadBalancer(int port, List<Integer> nodePorts) {
    this.port = port;
    this.nodePorts = nodePorts;
  }

  @Override
  public Future<?> start() {
    nodes = vertx.createNetClient();
    return vertx
        .createNetServer()
        .connectHandler(browser -> relay(browser.pause(), nodePorts.size()))
        .listen(port, HOST);
  }

  private void relay(NetSocket browser, int attempts) {
    if (attempts == 0) {
      browser.close();
      return;
    }
    next = (next + 1) % nodePorts.size();
    nodes
        .connect(nodePorts.get(next), HOST)
        .onComplete(
            node -> {
              browser.pipeTo(node);
              node.pipeTo(browser);
            },
            refused -> relay(browser, attempts - 1));
  }
}
