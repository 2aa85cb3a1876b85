/** Seat reservations that expire: an example of the application API. */
package io.vertxraft.examples.seats;
