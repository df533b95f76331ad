import sys
from argparse import ArgumentParser, Namespace
from typing import Any

from django.core.management import BaseCommand, CommandError
from django.tasks import DEFAULT_TASK_BACKEND_ALIAS

from selaras import SelarasError
from selaras._command.application import Loader, UsageError
from selaras._command.options import add_options
from selaras._command.script import Script, take_child
from selaras._command.serving import serve
from selaras.django._worker import load_project


class Command(BaseCommand):
    help = "Runs the tasks of a Selaras backend until SIGTERM or Ctrl-C."
    _script: Script | None = None

    def run_from_argv(self, argv: list[str]) -> None:
        """Child processes repeat the command line, so that they get whatever manage.py sets up."""
        if argv[1:] == sys.argv[1:]:
            self._script = Script.of_this_process()
        super().run_from_argv(argv)

    def execute(self, *args: str, **options: Any) -> Any:
        self._child = take_child()
        return super().execute(*args, **options | ({"skip_checks": True} if self._child else {}))

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--backend", default=DEFAULT_TASK_BACKEND_ALIAS, metavar="ALIAS", help="an alias in TASKS")
        add_options(parser)

    def handle(self, *args: str, **options: Any) -> None:
        if self._child:
            return self._child()
        try:
            serve(Loader.of(load_project, options["backend"]), Namespace(**options), self._script)
        except (UsageError, SelarasError) as failure:
            raise CommandError(failure) from failure
