/** Conclusions from the configured addresses: where the event bus listens, and whether to warn. */
package io.vertxraft.cluster.impl.config;
