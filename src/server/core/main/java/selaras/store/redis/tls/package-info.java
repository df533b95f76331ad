/** Opens TLS connections to Redis, and passes renewed certificates on to a node's own server. */
package selaras.store.redis.tls;
