/** The standalone voter of a coordination group. */
package io.vertxraft.coordinator;
