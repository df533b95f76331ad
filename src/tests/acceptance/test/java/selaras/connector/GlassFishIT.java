package selaras.connector;

/** Follows the manual on GlassFish. */
class GlassFishIT extends DomainCases {
  GlassFishIT() {
    super("glassfish");
  }
}
