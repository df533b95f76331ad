"""The implementation of selaras.testing."""
