/** The host of many groups: node liveness, the lifecycle of replicas, routing and operations. */
package io.vertxraft.runtime.host;
