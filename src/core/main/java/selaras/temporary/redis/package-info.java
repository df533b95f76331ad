/** Temporaries on Redis. {@code temporary/prelude.lua} describes their keys. */
package selaras.temporary.redis;
