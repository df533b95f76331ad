package selaras.web.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares how an overloaded node treats the calls of a resource method. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface UnderOverload {
  Priority value();

  /** The priorities, from the lowest to the highest. */
  enum Priority {
    /** Adds messages, so {@link SendAdmission} may refuse it before it is parsed. */
    SEND,

    /** A link may decline it even after it has run, instead of buffering a long reply. */
    READ_ONLY,

    /** The default. A link that is broken or backed up may decline it before it runs. */
    ORDINARY,

    /**
     * Finishes work or keeps a lease, so refusing it would add load. It has its own threads and
     * heap, and no rate limit.
     */
    FINISHING,

    /** Finishes work, and no link declines it: a worker may not live to repeat it. */
    ALWAYS_EXECUTE;

    public boolean finishesWork() {
      return this == FINISHING || this == ALWAYS_EXECUTE;
    }
  }
}
