/**
 * Tests that run inside Payara Micro. Each class with a deployment starts a server, so add cases to
 * the existing ones. Tests of faults belong to the acceptance tests, which control their processes.
 */
package selaras.container;
