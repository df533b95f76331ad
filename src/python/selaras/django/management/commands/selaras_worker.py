from argparse import ArgumentParser, Namespace
from typing import Any

from django.core.management import BaseCommand, CommandError
from django.tasks import DEFAULT_TASK_BACKEND_ALIAS

from selaras import SelarasError
from selaras._command.application import Loader, UsageError
from selaras._command.options import add_options
from selaras._command.serving import serve
from selaras.django._worker import load_project


class Command(BaseCommand):
    help = "Runs the tasks of a Selaras backend until SIGTERM or Ctrl-C."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--backend", default=DEFAULT_TASK_BACKEND_ALIAS, metavar="ALIAS", help="an alias in TASKS")
        add_options(parser)

    def handle(self, *args: str, **options: Any) -> None:
        try:
            serve(Loader.of(load_project, options["backend"]), Namespace(**options))
        except (UsageError, SelarasError) as failure:
            raise CommandError(failure) from failure
