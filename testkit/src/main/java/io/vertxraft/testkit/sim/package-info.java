/** The random numbers from which a simulation draws its commands. */
package io.vertxraft.testkit.sim;
