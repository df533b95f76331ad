/** The Lua of the server as a library of Redis functions, and the arguments of its scripts. */
package selaras.store.redis.lua;
