/** Internal: the rules for when a client stays away from the node that it would prefer. */
package selaras.client.http.routing;
