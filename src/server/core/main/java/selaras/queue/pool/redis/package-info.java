/** The descriptions of worker pools in Redis. */
package selaras.queue.pool.redis;
