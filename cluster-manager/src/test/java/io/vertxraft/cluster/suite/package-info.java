/**
 * The clustered tests of vertx-core, vertx-web and service discovery, run on this cluster manager.
 */
package io.vertxraft.cluster.suite;
