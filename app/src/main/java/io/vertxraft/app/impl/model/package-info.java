/** Internal: the model's definition, its wire formats and its state machine. */
package io.vertxraft.app.impl.model;
