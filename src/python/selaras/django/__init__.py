"""A backend for django.tasks. Add "selaras.django" to INSTALLED_APPS for the selaras_worker command."""

from ._backend import SelarasBackend

__all__ = ["SelarasBackend"]
