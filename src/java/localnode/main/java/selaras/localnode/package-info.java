/**
 * A node for integration tests of programs that use Selaras: {@link selaras.localnode.LocalNode},
 * and {@link selaras.localnode.WithSelaras} for JUnit. It is a separate artifact, {@code
 * selaras-testing}, which contains the WAR.
 */
package selaras.localnode;
