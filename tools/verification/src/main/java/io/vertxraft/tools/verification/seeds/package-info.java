/** The seeds that {@code .ci/simulate} records and replays, for both simulators. */
package io.vertxraft.tools.verification.seeds;
