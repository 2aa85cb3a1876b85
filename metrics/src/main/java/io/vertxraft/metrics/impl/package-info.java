/** Internal support for the endpoints that serve the metrics. */
package io.vertxraft.metrics.impl;
