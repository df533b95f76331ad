/** Opens the sockets of all connections to Redis. */
package selaras.store.redis.sockets;
