/** Temporaries on Redis. {@code temporary/temporaries.lua} describes their keys. */
package selaras.temporary.redis;
