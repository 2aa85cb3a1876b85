package io.vertxraft.impl.client;

import io.vertxraft.spi.ClientRequest;
import java.util.concurrent.Executor;

/** A call that is safe to retry without deduplication: a read-only request or opening a session. */
class PlainCall extends RetriedCall {
  private final ClientRequest request;

  PlainCall(Executor caller, long deadline, ClientRequest request) {
    super(caller, deadline);
    this.request = request;
  }

  @Override
  ClientRequest request(long timeoutMs) {
    return request.within(timeoutMs);
  }

  @Override
  boolean changesState() {
    return false;
  }
}
