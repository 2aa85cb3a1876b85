/**
 * The soak test: four long-lived deployments under steady load and random faults, whose use of
 * resources must level off.
 */
package io.vertxraft.examples.endurance.soak;
