/** Examples of the coordination module and the cluster manager, on three processes. */
package io.vertxraft.examples.cluster;
