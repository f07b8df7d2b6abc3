"""Runs the main file, and ends the process as the interpreter would."""

import atexit
import builtins
import gc
import os
import sys
from types import ModuleType
from typing import NoReturn

from _quorate_calls import emit, from_base64, read_reply, state
from _quorate_contents import contents, save_files
from _quorate_executor import finish_executors
from _quorate_imports import OwnLoader, remember_source, sources
from _quorate_open import flush_open_files, flush_standard_streams
from _quorate_recursion import hide_current_frames
from _quorate_stage import begin_last_words, print_last_line
from _quorate_tracebacks import print_error

INTERRUPTED_STATUS = 130
STATUS_MASK = 0xFF


def run_main_file(name: str) -> None:
    path, source = state.start["main"]["path"], from_base64(state.start["main"]["content"])
    # A task's classes are in __mp_main__, and its parent must find them there.
    module = sys.modules["__main__"] = sys.modules["__mp_main__"] = ModuleType(name)
    vars(module).update(__loader__=OwnLoader(name, path), __builtins__=builtins, __file__=path, __cached__=None)
    remember_source(path, source)
    hide_current_frames()
    exec(compile(source, path, "exec", dont_inherit=True), vars(module))


def report_end(error: BaseException) -> int:
    """Returns the exit status."""
    flush_standard_streams()
    if state.is_stage:
        begin_last_words()
    if not isinstance(error, SystemExit):
        print_error(error)
        if state.is_stage:
            print_last_line()
        return INTERRUPTED_STATUS if isinstance(error, KeyboardInterrupt) else 1
    if isinstance(error.code, int | None):
        return (error.code or 0) & STATUS_MASK
    print(error.code, file=sys.stderr)
    return 1


def run_destructors() -> None:
    """Freeing a large heap takes long, so it is left out unless one of the program's classes would notice."""
    modules = {name: vars(each) for name, each in sys.modules.items() if isinstance(each, ModuleType)}
    own = [name for name, names in modules.items() if names.get("__file__") in sources]
    if not any(isinstance(each, type) and "__del__" in vars(each) for name in own for each in modules[name].values()):
        return
    del modules
    for name in own:
        del sys.modules[name]
    gc.collect()


def save_open_files() -> None:
    errors = flush_open_files() + [content.error for content in contents.values() if content.error is not None]
    for error in errors:
        print(f"A file that was left open could not be saved: {error}", file=sys.stderr)


def run_program() -> int:
    """Returns the exit status."""
    status = 0
    try:
        run_main_file("__main__")
    except BaseException as error:
        status = report_end(error)
    try:
        finish_executors()
    except BaseException as error:
        status = report_end(error)
    atexit._run_exitfuncs()
    save_open_files()
    run_destructors()
    flush_open_files()
    flush_standard_streams()
    return status


def exit_at_once(status: int) -> NoReturn:
    save_files()
    emit("exit", status & STATUS_MASK)
    while True:
        read_reply()


os._exit = exit_at_once
