"""A task of a pool: it imports the main file again, as with the start method spawn, and runs its share of the calls."""

import contextlib
import multiprocessing.process
import os
import pickle
import sys
from concurrent.futures.process import BrokenProcessPool, _ExceptionWithTraceback
from multiprocessing.pool import ExceptionWithTraceback, MaybeEncodingError
from time import monotonic

from _quorate_calls import emit_bytes, from_base64, state
from _quorate_contents import save_files
from _quorate_descriptors import stdin
from _quorate_disk import disk
from _quorate_imports import inherited_sources, set_up_imports
from _quorate_messages import Assignment, Outcome, Setup
from _quorate_open import flush_open_files, flush_standard_streams, muted
from _quorate_os import identity
from _quorate_program import report_end, run_main_file
from _quorate_workers import PoolAtImport

UNGUARDED = (
    "Each worker imports your program, so it would start the pool again. "
    'Put the code that uses the pool under: if __name__ == "__main__":'
)
MANY_CALLS = 100
SEND_INTERVAL_SECONDS = 0.1
"""While many calls are left, results are gathered for this long."""


def send(messages: list[bytes]) -> None:
    """What a call has printed and written comes before its result."""
    flush_standard_streams()
    save_files()
    emit_bytes("result", pickle.dumps(messages))


def pack(outcome: Outcome, value: object) -> bytes:
    return bytes([outcome]) + pickle.dumps(value)


def with_traceback(error: BaseException, setup: Setup) -> object:
    wrapper = _ExceptionWithTraceback if setup.is_executor else ExceptionWithTraceback
    return wrapper(error, error.__traceback__)


def become_worker(setup: Setup, assignment: Assignment) -> None:
    inherited_sources.update(setup.sources)
    disk.import_names.update(setup.import_names)
    set_up_imports()
    sys.path[:], sys.argv = setup.import_path, setup.argv
    os.environ.update(setup.environment)
    identity.cores, identity.parent_pid = setup.cores, setup.parent_pid
    process = multiprocessing.current_process()
    process._name, process._identity, process._parent_pid = assignment.name, (assignment.number,), setup.parent_pid
    process._config["daemon"] = not setup.is_executor
    multiprocessing.process._parent_process = multiprocessing.process._ParentProcess(
        "MainProcess", setup.parent_pid, None
    )


def import_main_file(setup: Setup) -> None:
    if setup.fork is not None:
        stdin.rest = memoryview(setup.fork.stdin)
    with muted():
        try:
            run_main_file("__mp_main__")
        except PoolAtImport:
            # A forked worker continues from here.
            if setup.fork is None:
                raise RuntimeError(UNGUARDED) from None
        for name, pickled in () if setup.fork is None else setup.fork.variables.items():
            # What the main file defines under its guard cannot be found.
            with contextlib.suppress(AttributeError):
                setattr(sys.modules["__main__"], name, pickle.loads(pickled))
    disk.directory = setup.directory


def run_call(pickled: bytes, setup: Setup) -> bytes:
    try:
        function, args, options = pickle.loads(pickled)
        outcome, value = Outcome.RETURNED, function(*args, **options)
    except BaseException as error:
        if not setup.is_executor and not isinstance(error, Exception):
            raise
        outcome, value = Outcome.RAISED, with_traceback(error, setup)
    try:
        return pack(outcome, value)
    except Exception as error:
        return pack(
            Outcome.RAISED, with_traceback(error, setup) if setup.is_executor else MaybeEncodingError(error, value)
        )


def run_calls(calls: list[bytes], setup: Setup) -> None:
    messages: list[bytes] = []
    send_time = 0.0
    for index, pickled in enumerate(calls, 1):
        messages.append(run_call(pickled, setup))
        if index == len(calls):
            # The parent may end this task as soon as it has the last result.
            flush_open_files()
        if len(calls) - index < MANY_CALLS or monotonic() >= send_time:
            send(messages)
            messages, send_time = [], monotonic() + SEND_INTERVAL_SECONDS


def explain_failed_start(error: BaseException, setup: Setup) -> object:
    if isinstance(error.__context__, PoolAtImport):
        return error
    broken = BrokenProcessPool("A worker failed while it imported the program or ran the pool's initializer.")
    remote = with_traceback(error, setup)
    remote.exc = broken
    return remote


def run_task() -> int:
    """Returns the exit status."""
    setup: Setup = pickle.loads(from_base64(state.start["task"]["shared"]))
    assignment: Assignment = pickle.loads(from_base64(state.start["task"]["payload"]))
    become_worker(setup, assignment)
    try:
        import_main_file(setup)
        initializer, initargs = pickle.loads(setup.initializer)
        if initializer is not None:
            with muted() if assignment.is_repeat else contextlib.nullcontext():
                initializer(*initargs)
    except BaseException as error:
        send([pack(Outcome.BROKEN, explain_failed_start(error, setup))])
        return 1
    if assignment.reports_start:
        send([bytes([Outcome.STARTED])])
    try:
        run_calls(assignment.calls, setup)
    except BaseException as error:
        return report_end(error)
    return 0
