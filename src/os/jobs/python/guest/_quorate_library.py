"""Imports the commonly used parts of the library into the image, and adapts them to the one computer."""

import _csv
import importlib
import os
import re
import sys
from types import ModuleType

from _quorate_os import HOST_NAME

C_LONG_MAX = 2**31 - 1
PRELOADED = """argparse array calendar cmath configparser csv decimal difflib fileinput fractions getopt getpass gzip
hashlib numbers pickle platform pprint secrets shlex shutil statistics string tempfile timeit unicodedata unittest
zipfile _strptime encodings.ascii encodings.cp1252 encodings.cp437 encodings.latin_1 encodings.utf_16
encodings.utf_8_sig""".split()
"""Compiling one of them would take every process, and every task, up to several seconds."""


def ask_password(prompt: str = "Password: ", stream: object = None, *, echo_char: str | None = None) -> str:
    """The terminal shows what is typed."""
    return input(prompt)


def without_effect(name: str) -> ModuleType:
    def get_name(attribute: str) -> object:
        if attribute.startswith("__"):
            raise AttributeError(attribute)
        return lambda *args, **options: None

    module = ModuleType(name)
    module.__getattr__ = get_name
    return module


def add_plain_terminal() -> None:
    """doctest, pdb and help() import these modules, which need a full terminal."""
    for name in ["readline", "_pyrepl", "_pyrepl.pager", "_pyrepl.utils"]:
        sys.modules[name] = without_effect(name)
    pager = sys.modules["_pyrepl.pager"]
    pager.plain = lambda text: re.sub(".\b", "", text)
    pager.get_pager = lambda: lambda text, title="": sys.stdout.write(pager.plain(text))


def prepare_library() -> None:
    for name in PRELOADED:
        importlib.import_module(name)
    sys.modules["getpass"].getpass = ask_password
    sys.modules["socket"].gethostname = lambda: HOST_NAME
    # There is no /tmp, and looking for it would take seven calls.
    sys.modules["tempfile"]._get_default_tempdir = lambda: "/"
    add_plain_terminal()
    # Programs use it as infinity, and 32 bits are too few for that.
    sys.maxsize = 2**63 - 1
    sys.modules["csv"].field_size_limit = lambda *limit: _csv.field_size_limit(
        *(min(each, C_LONG_MAX) for each in limit)
    )
    os.environ.clear()
    os.environ.update(HOME="/", USER="student", LANG="C.UTF-8", TERM="dumb")
