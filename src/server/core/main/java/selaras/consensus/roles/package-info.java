/**
 * Decides which machine should be the Raft leader or the Redis master. It has no part in safety.
 */
package selaras.consensus.roles;
