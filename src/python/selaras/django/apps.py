from django.apps import AppConfig


class SelarasConfig(AppConfig):
    name = "selaras.django"
    label = "selaras"
