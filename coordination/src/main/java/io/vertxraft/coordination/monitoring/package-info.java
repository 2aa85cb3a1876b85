/** The health check and the metrics of a coordination node. */
package io.vertxraft.coordination.monitoring;
