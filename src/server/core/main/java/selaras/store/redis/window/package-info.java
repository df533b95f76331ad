/** Overlaps the Redis master's sync with those of its replicas. */
package selaras.store.redis.window;
