/**
 * Tests applications of the application API: alone, in an in-process cluster, and in simulation.
 */
package io.vertxraft.app.testkit;
