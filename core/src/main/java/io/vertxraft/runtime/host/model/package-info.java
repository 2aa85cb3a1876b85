/** The values that hosts store and exchange, and the errors of their operations. */
package io.vertxraft.runtime.host.model;
