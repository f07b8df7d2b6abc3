"""Says where the program's tasks wait. The service asks in a copy of the sandbox, so this costs a run no fuel."""

import asyncio
import itertools
from collections.abc import Iterable, Iterator
from types import FrameType
from typing import Any

import _quorate_handlers as handlers
from _quorate_errors import Place, format_stack, locate_function, own_places
from _quorate_imports import compiled
from _quorate_loop import ready
from _quorate_operations import PendingOperation
from _quorate_port import Body, emit
from _quorate_unread import Problem, list_unread, never_ran

REQUESTS_MAX = 150
OTHERS_MAX = 50
DEPTH_MAX = 20

KINDS_BY_OWNER = {
    asyncio.Lock: "lock",
    asyncio.Event: "event",
    asyncio.Condition: "condition",
    asyncio.Semaphore: "semaphore",
    asyncio.Barrier: "barrier",
    asyncio.Queue: "queue",
}

type Wait = tuple[list[Place], str, str]
"""The program's lines, innermost first; the kind of wait; and for a reply, the node that was called."""


def walk_frames(coroutine: Any) -> Iterator[FrameType]:
    """Outermost first."""
    while (frame := getattr(coroutine, "cr_frame", None)) is not None:
        yield frame
        coroutine = coroutine.cr_await


def classify(frame: FrameType) -> str | Iterable[asyncio.Future] | None:
    """What a frame of asyncio waits for: a kind, or other futures."""
    owner = frame.f_locals.get("self")
    if frame.f_code is asyncio.sleep.__code__:
        return "timer"
    if frame.f_code is asyncio.tasks._wait.__code__:
        return frame.f_locals["fs"]
    if isinstance(owner, asyncio.TaskGroup):
        return owner._tasks
    if isinstance(owner, asyncio.tasks._AsCompletedIterator):
        return owner._todo
    return next((kind for cls, kind in KINDS_BY_OWNER.items() if isinstance(owner, cls)), None)


def describe_wait(future: asyncio.Future, depth: int = 0) -> Wait:
    """Follows tasks that wait for tasks, down to the first that is unfinished."""
    if isinstance(future, PendingOperation):
        return [], {"call": "reply", "sleep": "timer"}.get(future._kind, "disk"), future._callee
    places, awaited = [], getattr(future, "_children", "future")
    if isinstance(future, asyncio.Task):
        frames = list(walk_frames(future.get_coro()))
        places = own_places((frame, frame.f_lineno) for frame in reversed(frames))
        inner = list(itertools.takewhile(lambda frame: frame.f_code.co_filename not in compiled, reversed(frames)))
        awaited = next(filter(None, map(classify, reversed(inner))), [future._fut_waiter])
    if isinstance(awaited, str):
        return places, awaited, ""
    child = next((each for each in awaited if each is not None and not each.done()), None)
    if child is None or depth == DEPTH_MAX:
        return places, "task", ""
    inner_places, kind, callee = describe_wait(child, depth + 1)
    return [*inner_places, *places], kind, callee


def to_entry(task: asyncio.Task, request: tuple | None) -> Body:
    places, kind, callee = describe_wait(task)
    stack = format_stack(places or getattr(task, "_created_at", []))
    return {"request": request, "stack": stack, "kind": kind, "detail": callee}


def to_fields(problems: Iterable[Problem]) -> list[Body]:
    return [{"message": text, "stack": stack} for text, stack in problems]


def emit_waits(main_task: asyncio.Task) -> None:
    handled = ((task, (each.sender, each.type, each.id)) for task, each in handlers.running.items())
    # A message without a handler waits for main to add one.
    held = ((main_task, message[:3]) for message in handlers.waiting or ())
    requests = [to_entry(*each) for each in itertools.islice(itertools.chain(handled, held), REQUESTS_MAX)]
    tasks = (task for task in asyncio.all_tasks() if task not in handlers.running)
    others = [to_entry(task, None) for task in itertools.islice(tasks, OTHERS_MAX)]
    emit("waits", {"tasks": requests + others, "unread": to_fields(list_unread()), "neverRan": to_fields(never_ran)})


def locate_work() -> list[Place]:
    """For a stop inside asyncio, where the stack has no line of the program: the task or callback whose turn is next."""
    for handle in itertools.islice(ready, OTHERS_MAX):
        task = getattr(handle._callback, "__self__", None)
        places = describe_wait(task)[0] if isinstance(task, asyncio.Task) else locate_function(handle._callback)
        if places:
            return places
    return []
