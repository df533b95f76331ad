/** Passes renewed certificates on to the Redis server beside a node. */
package selaras.store.redis.tls;
