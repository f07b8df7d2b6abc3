"""Exceptions that nothing has read, and coroutines that never ran. They stop the node only if that is final."""

import asyncio
import collections
import gc
import opcode
import sys
import weakref
from types import CoroutineType, FrameType
from typing import Any

from _quorate_errors import add_sentence, current_places, explain, find_obstacle, format_stack, report
from _quorate_port import emit, log, state

LISTED_MAX = 20
COLLECTION_INTERVAL_US = 1_000_000
COLLECTION_OBJECTS_MAX = 50_000
"""Collecting a larger heap would use too much of a step's fuel, so that is left to Python's own schedule."""

type Problem = tuple[str, str]
"""A message and a stack."""

failed_tasks: dict[int, weakref.ref[asyncio.Task]] = {}
"""By id, oldest first. Weak, so that asyncio notices when the program drops one."""
unawaited: list[Problem] = []
"""The coroutines and operations whose lack of await stops the node in this step."""
never_ran: collections.deque[Problem] = collections.deque(maxlen=LISTED_MAX)
has_new_failure = False
next_collection_us: float = 0


def note_failure(task: asyncio.Task) -> None:
    global has_new_failure
    # asyncio clears this flag when the task's exception is read.
    if task._log_traceback:
        key = id(task)
        failed_tasks[key] = weakref.ref(task, lambda _: failed_tasks.pop(key, None))
        has_new_failure = True


def explain_unread(future: asyncio.Future, error: BaseException) -> Problem:
    created_at = getattr(future, "_created_at", [])
    children = getattr(future, "_children", ())
    return explain(error, created_at or (getattr(children[0], "_created_at", []) if children else []))


def warn(text: str, stack: str) -> None:
    log("warn", f"{text}\n{stack}".rstrip())


def handle_loop_error(context: dict[str, Any]) -> None:
    """Without an exception, the context is about a dropped task that waits for ever, which is no mistake."""
    error, future = context.get("exception"), context.get("future")
    if error is None:
        return
    if "handle" in context:
        report(error, context["handle"]._callback)
        return
    text, stack = explain_unread(future, error)
    is_task = isinstance(future, (asyncio.Task, asyncio.tasks._GatheringFuture))
    if is_task and context["message"].endswith("never retrieved") and not isinstance(error, asyncio.CancelledError):
        text = add_sentence(text, "This happened in a task that nothing awaits")
        emit("failed", text, stack, "", "", find_obstacle(error))
    else:
        warn(f"{context['message']}: {text}", stack)


def is_discarding(finalizer: FrameType) -> bool:
    """Whether the finalizer's caller drops the result of a call at once, as in `work()` and `if work():`."""
    frame = finalizer.f_back
    if frame is None:
        return False
    # An instruction has two bytes.
    names = (opcode.opname[each] for each in frame.f_code.co_code[frame.f_lasti :: -2])
    instructions = (name for name in names if name != "CACHE")
    return next(instructions) in ("POP_TOP", "TO_BOOL") and next(instructions).startswith("CALL")


def note_unawaited(coroutine: CoroutineType) -> None:
    """A correct program can drop a stored coroutine, for example by cancelling the task that would have awaited it."""
    code = coroutine.cr_code
    text = f"{code.co_name}(...) never ran. Write await before it, or node.spawn(...) around it"
    definition = [(code.co_filename, code.co_firstlineno)]
    if is_discarding(sys._getframe()):
        unawaited.append((text, format_stack(current_places() or definition)))
    elif (problem := (f"{code.co_name}(...) was called but never awaited", format_stack(definition))) not in never_ran:
        never_ran.append(problem)
        warn(*problem)


def is_unread(reference: weakref.ref[asyncio.Task]) -> bool:
    return (task := reference()) is not None and task._log_traceback


def report_dropped() -> None:
    """Ends a step. asyncio reports a failed task when it is freed, which in a reference cycle needs a collection."""
    global has_new_failure, next_collection_us
    if has_new_failure and state.mono_us >= next_collection_us:
        has_new_failure = False
        if any(map(is_unread, list(failed_tasks.values()))):
            next_collection_us = state.mono_us + COLLECTION_INTERVAL_US
            if len(gc.get_objects()) < COLLECTION_OBJECTS_MAX:
                gc.collect()
    # These come last, because an error drops coroutines too.
    for text, stack in unawaited:
        emit("failed", text, stack, "", "")


def list_unread() -> list[Problem]:
    tasks = [each() for each in filter(is_unread, list(failed_tasks.values()))]
    return [explain_unread(task, task._exception) for task in tasks[:LISTED_MAX]]
