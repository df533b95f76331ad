/** The configuration of a container, as the injected client and the resource adapter read it. */
package selaras.client.config;
