/** Reads the replies of the scripts of queues. */
package selaras.queue.redis.reply;
