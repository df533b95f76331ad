/** The node's side of a subscription, for a cluster in memory. */
package selaras.client.memory.subscription;
