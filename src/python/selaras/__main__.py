"""python -m selaras worker MODULE..."""

import argparse
import sys

from ._command.application import Loader, UsageError, load_modules
from ._command.options import add_options
from ._command.serving import serve
from ._errors import SelarasError


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m selaras")
    summary = "run the tasks of the given modules until SIGTERM or Ctrl-C"
    worker = parser.add_subparsers(dest="command", required=True).add_parser(
        "worker", help=summary, description=summary
    )
    worker.add_argument("modules", nargs="+", metavar="MODULE", help="a module to import, such as shop.tasks")
    add_options(worker)
    options = parser.parse_args()
    try:
        serve(Loader.of(load_modules, *options.modules), options)
    except UsageError as mistake:
        worker.error(str(mistake))
    except SelarasError as failure:
        sys.exit(f"{worker.prog}: {failure}")


if __name__ == "__main__":
    main()
