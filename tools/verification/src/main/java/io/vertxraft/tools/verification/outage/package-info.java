/** Compares the console's outage reports with the known faults of simulation runs. */
package io.vertxraft.tools.verification.outage;
