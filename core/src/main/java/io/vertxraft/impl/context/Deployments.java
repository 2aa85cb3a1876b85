package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import io.vertx.core.internal.deployment.DeploymentManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Navigates the tree of a Vert.x instance's verticles, for which Vert.x has no getters. */
public final class Deployments {
  private static final long RETRY_MS = 20;

  private Deployments() {}

  /** Undeploys the verticles other than the kept ones, their ancestors and their descendants. */
  static Future<?> undeployExcept(Vertx vertx, Predicate<String> isKept) {
    List<DeploymentContext> others = all(vertx);
    List<DeploymentContext> kept = others.stream().filter(each -> isKept.test(each.id())).toList();
    List<DeploymentContext> ancestors = extract(others, kept, Deployments::isParent);
    others.removeIf(
        each ->
            each.isChild() && ancestors.stream().noneMatch(ancestor -> isParent(ancestor, each)));
    return Future.join(others.stream().map(each -> undeploy(vertx, each)).toList());
  }

  /** Returns the id of a deployment together with those of its descendants. */
  public static Set<String> withDescendants(Vertx vertx, String id) {
    List<DeploymentContext> all = all(vertx);
    List<DeploymentContext> root = all.stream().filter(each -> each.id().equals(id)).toList();
    Set<String> ids = new HashSet<>(Set.of(id));
    extract(all, root, (each, parent) -> isParent(parent, each)).forEach(one -> ids.add(one.id()));
    return ids;
  }

  private static List<DeploymentContext> all(Vertx vertx) {
    return new ArrayList<>(((VertxInternal) vertx).deploymentManager().deployments());
  }

  /** Removes {@code start} and all its relatives from a list, and returns the relatives. */
  private static List<DeploymentContext> extract(
      List<DeploymentContext> all,
      List<DeploymentContext> start,
      BiPredicate<DeploymentContext, DeploymentContext> isRelativeOf) {
    List<DeploymentContext> relatives = new ArrayList<>();
    List<DeploymentContext> level = start;
    while (all.removeAll(level)) {
      List<DeploymentContext> known = level;
      level =
          all.stream()
              .filter(each -> known.stream().anyMatch(one -> isRelativeOf.test(each, one)))
              .toList();
      relatives.addAll(level);
    }
    return relatives;
  }

  private static Future<Void> undeploy(Vertx vertx, DeploymentContext deployment) {
    Promise<Void> done = Promise.promise();
    undeploy(vertx, deployment, done);
    return done.future();
  }

  /**
   * Vert.x fails a second undeployment at once, so this repeats it until the first has ended. That
   * one leaves the verticle deployed if a child fails to stop.
   */
  private static void undeploy(Vertx vertx, DeploymentContext deployment, Promise<Void> done) {
    DeploymentManager manager = ((VertxInternal) vertx).deploymentManager();
    if (manager.deployment(deployment.id()) == null) {
      done.complete();
    } else if (isUndeploying(deployment)) {
      manager
          .undeploy(deployment.id())
          .recover(again -> StopSequence.after(RETRY_MS))
          .onComplete(tried -> undeploy(vertx, deployment, done));
    } else {
      manager.undeploy(deployment.id()).onComplete(done);
    }
  }

  private static boolean isParent(DeploymentContext parent, DeploymentContext child) {
    synchronized (parent) {
      return child.isChild()
          && !isUndeploying(parent)
          && parent.removeChild(child)
          && parent.addChild(child);
    }
  }

  /** Returns whether the undeployment of a context's verticle has begun. */
  public static boolean isUndeploying(Context context) {
    DeploymentContext deployment = ((ContextInternal) context).deployment();
    return deployment != null && isUndeploying(deployment);
  }

  /**
   * Vert.x undeploys the children of a verticle before it calls any hook, and accepts no further
   * child in that state.
   */
  private static boolean isUndeploying(DeploymentContext deployment) {
    synchronized (deployment) {
      return !(deployment.addChild(deployment) && deployment.removeChild(deployment));
    }
  }
}
