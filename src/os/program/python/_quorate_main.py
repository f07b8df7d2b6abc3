"""The functions that the engine calls. They start the program and dispatch the service's events."""

import asyncio
import gc
import random
import sys
from collections.abc import Callable
from posix import write
from types import CoroutineType
from typing import Any

# Importing these two replaces parts of the standard library.
import _quorate_refusals
import _quorate_stdio_loop
import quorate
from _quorate_errors import UsageError, current_places, format_stack, report
from _quorate_handlers import count_arguments, receive, redeliver
from _quorate_imports import compile_program, compiled, run_entry
from _quorate_loop import fire, loop
from _quorate_port import PORT, begin_step, from_json, set_mode, state
from _quorate_shown import emit_shown_state
from _quorate_waits import emit_waits, locate_work

main_task: asyncio.Task
"""As in asyncio.run, it stays alive even if nothing can wake it."""


def load(sources_json: str) -> None:
    """Prepares the program without running any of it, so that the engine can reuse the memory for every start."""
    compile_program(from_json(sources_json))
    gc.collect()
    # A collection then visits only the program's own objects.
    gc.freeze()


async def run_main(main: Callable[[quorate.Node], object]) -> None:
    try:
        result = main(quorate.Node())
        if isinstance(result, CoroutineType):
            await result
        redeliver(True)
    except (Exception, asyncio.CancelledError) as error:
        report(error, main)


def start(info: dict[str, Any]) -> None:
    global main_task
    state.info = info
    random.seed(sum(word << 32 * position for position, word in enumerate(info["seed"])))
    main = getattr(run_entry(info["entry"]), "main", None)
    if state.mode is None and callable(main) and count_arguments(main) == 0:
        # A Maelstrom program may leave this call to the script that pip generates for it.
        main()
    if state.mode == "stdio":
        raise UsageError("the program has ended, but a node must keep reading stdin")
    if not callable(main) or count_arguments(main) == 0:
        raise UsageError("the program neither takes a node nor reads stdin. Start it with: def main(node):")
    set_mode("api")
    loop.begin()
    main_task = asyncio.Task(run_main(main), loop=loop, eager_start=True)


ACTIONS: dict[str, Callable[..., None]] = {
    "start": start,
    "message": receive,
    "result": quorate._deliver_result,
    "timer": fire,
}
QUERIES: dict[str, Callable[[], None]] = {"show": emit_shown_state, "waits": lambda: emit_waits(main_task)}


def step(input_json: str) -> None:
    """A Maelstrom program never returns from its first step. It takes the others in wait_for_step."""
    event = begin_step(input_json)
    kind = event.pop(0)
    try:
        if kind in QUERIES:
            QUERIES[kind]()
        else:
            ACTIONS[kind](*event)
            loop.finish_step()
    except BaseException as error:
        report(error)


def describe_stop(_: str) -> None:
    """Writes the stack after a limit has stopped the program. It runs on top of the abandoned frames."""
    unfinished = [(path, 1) for path, code in compiled.items() if code is None]
    write(PORT, format_stack(unfinished or current_places() or locate_work()).encode())


sys.quorate_load, sys.quorate_step, sys.quorate_describe = load, step, describe_stop
