/**
 * A soak test that runs groups of real members through faults and maintenance, and verifies the
 * acknowledged writes after each event. Start it with {@link
 * io.vertxraft.tools.endurance.EnduranceMain}.
 */
package io.vertxraft.tools.endurance;
