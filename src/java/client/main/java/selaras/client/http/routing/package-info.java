/**
 * Internal: the rules for where a call goes and when it is repeated. They do no I/O and read no
 * clock of their own.
 */
package selaras.client.http.routing;
