/** Interprets the logs without a lineage and the stored events of earlier releases. */
package io.vertxraft.consensus.format;
