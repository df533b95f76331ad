package selaras.container.bank;

import java.io.Serializable;

/** The content of an {@code ObjectMessage}. */
public record Deposit(String account, int amount) implements Serializable {}
