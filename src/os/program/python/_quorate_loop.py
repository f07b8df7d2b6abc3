"""asyncio's own tasks, futures, locks and queues, on the node's timers."""

import asyncio
import collections
import warnings
from collections.abc import Callable
from contextvars import Context
from types import CoroutineType
from typing import Any

from _quorate_errors import current_places, format_stack, report
from _quorate_port import emit, next_id

DELAY_US_MIN = 1_000
"""A timer waits at least this long, so that a loop of timers lets time pass."""
DELAY_US_MAX = 365 * 86_400_000_000


class Timer(asyncio.Handle):
    __slots__ = ("_id", "_is_periodic")

    def _start(self, kind: str, delay_us: int) -> Timer:
        self._id, self._is_periodic = next_id(), kind == "every"
        timers[self._id] = self
        emit(kind, self._id, delay_us)
        return self

    def cancel(self) -> None:
        super().cancel()
        if timers.pop(self._id, None) is not None:
            emit("cancel", self._id)


ready: collections.deque[asyncio.Handle] = collections.deque()
timers: dict[int, Timer] = {}
failed_tasks: list[asyncio.Task] = []
unawaited: list[tuple[str, str]] = []
"""The error and the stack of each coroutine or operation that was dropped in this step without await."""


def to_delay_us(seconds: float) -> int:
    return round(min(max(seconds * 1e6, DELAY_US_MIN), DELAY_US_MAX))


def fire(timer_id: int) -> None:
    timer = timers.get(timer_id)
    if timer is None:
        return
    if not timer._is_periodic:
        del timers[timer_id]
    ready.append(timer)


def run_next() -> None:
    # No variable holds the handle: a failed task's traceback keeps this frame, and the task must be freed to be logged.
    if ready[0]._cancelled:
        ready.popleft()
    else:
        ready.popleft()._run()


def finish_step() -> None:
    """An error that nothing has read by the end of the step stops the node."""
    while ready:
        run_next()
    for task in failed_tasks:
        if task._log_traceback:
            report(task.exception())
    failed_tasks.clear()
    # These come last, because an error drops coroutines too.
    for text, stack in unawaited:
        emit("failed", text, stack, "", "")


def note_failure(task: asyncio.Task) -> None:
    # asyncio clears this flag when the task's exception is read.
    if task._log_traceback:
        failed_tasks.append(task)


def note_unawaited(coroutine: CoroutineType) -> None:
    code = coroutine.cr_code
    places = current_places() or [(code.co_filename, code.co_firstlineno)]
    text = f"{code.co_name}(...) never ran. Write await before it, or node.spawn(...) around it"
    unawaited.append((text, format_stack(places)))


class Loop(asyncio.BaseEventLoop):
    def __init__(self) -> None:
        super().__init__()
        self._ready = ready

    def __del__(self) -> None:
        """asyncio would close the loop, and so clear the queue that all loops share."""

    def call_later(self, delay: float, callback: Callable, *args: object, context: Context | None = None) -> Timer:
        return Timer(callback, args, self, context)._start("after", to_delay_us(delay))

    def call_at(self, when: float, callback: Callable, *args: object, context: Context | None = None) -> Timer:
        return self.call_later(when - self.time(), callback, *args, context=context)

    call_soon_threadsafe = asyncio.BaseEventLoop.call_soon


class NodeLoop(Loop):
    """The loop of a program with `main(node)`. It always counts as running, and the service's steps drive it."""

    def begin(self) -> None:
        self._thread_id = 1
        asyncio._set_running_loop(self)
        warnings._warn_unawaited_coroutine = note_unawaited

    def call_soon(self, callback: Callable, *args: Any, context: Context | None = None) -> asyncio.Handle | None:
        # Most tasks end without a result or an error, and need no further turn of the loop.
        if callback is note_failure and args[0]._exception is None and args[0]._result is None:
            return None
        if self._debug or self._closed:
            return super().call_soon(callback, *args, context=context)
        handle = asyncio.Handle(callback, args, self, context)
        ready.append(handle)
        return handle

    def start_task(self, awaitable: Any) -> asyncio.Task:
        """Runs the task up to its first pause. A coroutine avoids the cost of create_task's options and isfuture."""
        if type(awaitable) is not CoroutineType:
            return self.create_task(awaitable, eager_start=True)
        task = asyncio.Task(awaitable, loop=self, eager_start=True)
        task.add_done_callback(note_failure)
        return task

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task:
        # node.call returns a future, which users take for a coroutine.
        coroutine = asyncio.wait_for(coro, None) if asyncio.isfuture(coro) else coro
        task = asyncio.Task(coroutine, loop=self, **options)
        task.add_done_callback(note_failure)
        return task

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """finish_step reports failed tasks, and it is no mistake to drop a task that waits for ever."""
        if "handle" in context:
            report(context["exception"])


loop = NodeLoop()
