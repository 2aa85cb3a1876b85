package io.vertxraft.spring;

import io.vertxraft.GracefulStop;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Runs the {@link GracefulStop} when the application context closes. The node withdraws before the
 * web server drains. It stops after the web server and Spring's executors, and before the lifecycle
 * beans of phase 0 and the destruction of any bean. Vert.x is closed with it. An executor with
 * {@code await-termination} waits only when it is destroyed, which is too late for its calls.
 */
public class RaftLifecycle
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, DisposableBean {
  private final ApplicationContext context;
  private final GracefulStop stop;
  private volatile boolean isClosing;
  private volatile boolean isRunning = true;

  /** Creates the lifecycle of a context. */
  public RaftLifecycle(ApplicationContext context, GracefulStop stop) {
    this.context = context;
    this.stop = stop;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    // A child context, such as that of the management port, sends its events here too.
    if (event.getApplicationContext().equals(context)) {
      isClosing = true;
      stop.withdraw().await();
    }
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  /** Does nothing: the member starts with its bean, so that other beans can use it at once. */
  @Override
  public void start() {}

  /** Ignores a context that only pauses, as between tests, because the stop is final. */
  @Override
  public void stop() {
    if (isClosing) {
      destroy();
    }
  }

  /** Stops, also after a failed start. */
  @Override
  public void destroy() {
    stop.stop().await();
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return 1;
  }
}
