package selaras.jms.context;

import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.MessageNotWriteableRuntimeException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.TransactionInProgressRuntimeException;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;

/** Turns the checked exceptions of the classic API into their unchecked counterparts. */
public final class RuntimeExceptions {
  private RuntimeExceptions() {}

  interface Call<T> {
    T call() throws JMSException;
  }

  interface Action {
    void run() throws JMSException;
  }

  static <T> T call(Call<T> call) {
    try {
      return call.call();
    } catch (JMSException e) {
      throw of(e);
    }
  }

  static void run(Action action) {
    try {
      action.run();
    } catch (JMSException e) {
      throw of(e);
    }
  }

  /** Returns the counterpart, with the same text and code, and the exception as its cause. */
  public static JMSRuntimeException of(JMSException e) {
    String text = e.getMessage();
    String code = e.getErrorCode();
    return switch (e) {
      case jakarta.jms.IllegalStateException it -> new IllegalStateRuntimeException(text, code, it);
      case InvalidClientIDException it -> new InvalidClientIDRuntimeException(text, code, it);
      case InvalidDestinationException it -> new InvalidDestinationRuntimeException(text, code, it);
      case InvalidSelectorException it -> new InvalidSelectorRuntimeException(text, code, it);
      case JMSSecurityException it -> new JMSSecurityRuntimeException(text, code, it);
      case MessageFormatException it -> new MessageFormatRuntimeException(text, code, it);
      case MessageNotWriteableException it ->
          new MessageNotWriteableRuntimeException(text, code, it);
      case ResourceAllocationException it -> new ResourceAllocationRuntimeException(text, code, it);
      case TransactionInProgressException it ->
          new TransactionInProgressRuntimeException(text, code, it);
      case TransactionRolledBackException it ->
          new TransactionRolledBackRuntimeException(text, code, it);
      default -> new JMSRuntimeException(text, code, e);
    };
  }
}
