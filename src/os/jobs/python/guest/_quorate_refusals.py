"""Says what to use instead of threads, processes, sockets and windows. Isolation does not rest on this."""

import _thread
import asyncio
import concurrent.futures.thread
import multiprocessing.context
import multiprocessing.pool
import multiprocessing.process
import os
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Callable, Sequence
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any, NoReturn

THREADS = "The one computer has no threads. Use multiprocessing.Pool or ProcessPoolExecutor instead."
PROCESS = "The one computer cannot start a single Process. Use multiprocessing.Pool instead."
SHARING = "Workers run on different machines, so there is no {}. Pass data to a Pool, and return the results."
PROGRAMS = "A Python program cannot start other programs here. Run them in the shell, and connect them with a pipe."
NETWORK = "The one computer has no sockets and no Internet. Bring in a file with the command save, and read it."
SIGNALS = "A program cannot send signals here. Use sys.exit() to end it, or a pool's timeout to limit a call."
LINKS = "The one computer has no links. Copy the file instead."
WINDOWS = "The one computer has only a terminal, so {} cannot open a window. Print the result, or write it to a file."
DATABASES = "The one computer has no {}. Keep your data in a file, with csv, json or pickle."
NATIVE = "The one computer has no {}. Use bytes, struct and ordinary files instead."
TERMINAL = "The terminal shows only lines of text, so {} does not work here. Use print() and input() instead."
PACKAGES = "A program can import the standard library and your own .py files, but no packages from pip."
TIME_ZONES = "The one computer knows no time zones. Use datetime.timezone with an offset instead."
LIBRARY = "The one computer lacks this part of the standard library."

MISSING_MODULES = {
    **{name: WINDOWS.format(name) for name in ["tkinter", "turtle", "webbrowser"]},
    **{name: DATABASES.format(name) for name in ["sqlite3", "dbm"]},
    **{name: NATIVE.format(name) for name in ["ctypes", "mmap"]},
    "curses": TERMINAL.format("curses"),
}


def refusal(message: str) -> Callable[..., NoReturn]:
    def refuse(*args: object, **options: object) -> NoReturn:
        raise NotImplementedError(message)

    return refuse


class MissingType(type):
    """Stands for every name of a missing module. It can be a base class or be caught, but not be called."""

    refusal_message: str

    def __getattr__(cls, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        return cls

    def __call__(cls, *args: object, **options: object) -> NoReturn:
        raise NotImplementedError(cls.refusal_message)


class MissingModules:
    """A finder and loader for sys.meta_path, so that importing a module without using it works."""

    @classmethod
    def find_spec(cls, name: str, path: Sequence[str] | None = None, target: object = None) -> ModuleSpec | None:
        return ModuleSpec(name, cls, is_package=True) if name.partition(".")[0] in MISSING_MODULES else None

    @staticmethod
    def create_module(spec: ModuleSpec) -> None:
        return None

    @staticmethod
    def exec_module(module: ModuleType) -> None:
        message = MISSING_MODULES[module.__name__.partition(".")[0]]
        missing = MissingType(module.__name__, (Exception,), {"refusal_message": message})

        def get_name(name: str) -> MissingType:
            if name == "__all__":
                # The names that a star would import are unknown.
                raise NotImplementedError(message)
            return getattr(missing, name)

        module.__getattr__ = get_name


def run_command(command: str) -> int:
    """Many menus clear the screen. The terminal keeps its lines."""
    if command.strip() not in ("clear", "cls"):
        raise NotImplementedError(PROGRAMS)
    return 0


SHARED_OBJECTS = """Array Barrier BoundedSemaphore Condition Event JoinableQueue Lock Manager Pipe Queue RawArray
RawValue RLock Semaphore SimpleQueue Value""".split()
REFUSALS: list[tuple[object, str, str]] = [
    (threading.Thread, "start", THREADS),
    (_thread, "start_new_thread", THREADS),
    (concurrent.futures.thread.ThreadPoolExecutor, "submit", THREADS),
    (multiprocessing.pool.ThreadPool, "__init__", THREADS),
    (multiprocessing.process.BaseProcess, "start", PROCESS),
    (os, "fork", PROCESS),
    *((multiprocessing, name, SHARING.format(name)) for name in SHARED_OBJECTS),
    *((multiprocessing.context.BaseContext, name, SHARING.format(name)) for name in SHARED_OBJECTS),
    (os, "execv execve pipe", PROGRAMS),
    (subprocess.Popen, "__init__", PROGRAMS),
    (asyncio.BaseEventLoop, "subprocess_exec subprocess_shell", PROGRAMS),
    (socket.socket, "__init__", NETWORK),
    (socket, "socketpair getaddrinfo gethostbyname", NETWORK),
    (asyncio.BaseEventLoop, "create_connection create_server create_datagram_endpoint", NETWORK),
    (os, "kill killpg", SIGNALS),
    (signal, "alarm setitimer pause", SIGNALS),
    (os, "link symlink", LINKS),
]
for owner, names, text in REFUSALS:
    for refused_name in names.split():
        setattr(owner, refused_name, refusal(text))
os.system = run_command
sys.meta_path.append(MissingModules)
