"""asyncio's own tasks, futures, locks and queues, on the node's timers."""

import asyncio
import collections
import sys
import warnings
from collections.abc import Callable
from contextvars import Context
from types import CoroutineType
from typing import Any

from _quorate_errors import find_caller
from _quorate_port import emit, next_id
from _quorate_unread import handle_loop_error, note_failure, note_unawaited, report_dropped

DELAY_US_MIN = 1_000
"""A timer waits at least this long, so that a loop of timers lets time pass."""
DELAY_US_MAX = 365 * 86_400_000_000
STEP_ROUNDS_MIN = 10
STEP_CALLBACKS_MIN = 200
"""A step may end once it has run this many rounds and callbacks, or a loop around sleep(0) would stop the clock."""
QUICK_PAUSES_MAX = 100
POLL_SECONDS = 0.01
"""After that many pauses in a row the program is polling, and longer pauses keep its test fast."""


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


class LoopTimer(Timer):
    __slots__ = ("_when",)

    def when(self) -> float:
        return self._when


ready: collections.deque[asyncio.Handle] = collections.deque()
timers: dict[int, Timer] = {}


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


class Loop(asyncio.BaseEventLoop):
    def __init__(self) -> None:
        super().__init__()
        self._ready = ready

    def __del__(self) -> None:
        """asyncio would close the loop, and so clear the queue that all loops share."""

    def call_later(self, delay: float, callback: Callable, *args: object, context: Context | None = None) -> Timer:
        timer = LoopTimer(callback, args, self, context)
        timer._when = self.time() + delay
        return timer._start("after", to_delay_us(delay))

    def call_at(self, when: float, callback: Callable, *args: object, context: Context | None = None) -> Timer:
        return self.call_later(when - self.time(), callback, *args, context=context)

    call_soon_threadsafe = asyncio.BaseEventLoop.call_soon


class NodeLoop(Loop):
    """The loop of a program with `main(node)`. It always counts as running, and the service's steps drive it."""

    _pause: Timer | None = None
    _pause_count = 0

    def begin(self) -> None:
        self._thread_id = 1
        asyncio._set_running_loop(self)
        sys.set_asyncgen_hooks(self._asyncgen_firstiter_hook, self._asyncgen_finalizer_hook)
        warnings._warn_unawaited_coroutine = note_unawaited

    def finish_step(self) -> None:
        """Runs the callbacks that are ready. If they keep adding more, it goes on after a pause."""
        round_count = callback_count = 0
        while ready and (round_count < STEP_ROUNDS_MIN or callback_count < STEP_CALLBACKS_MIN):
            round_count += 1
            callback_count += len(ready)
            for _ in range(len(ready)):
                run_next()
        report_dropped()
        if not ready:
            self._pause_count = 0
        elif self._pause is None or self._pause._id not in timers:
            self._pause_count += 1
            self._pause = self.call_later(POLL_SECONDS if self._pause_count > QUICK_PAUSES_MAX else 0, lambda: None)

    def call_soon(self, callback: Callable, *args: Any, context: Context | None = None) -> asyncio.Handle | None:
        # Most tasks end without a result or an error, and need no further turn of the loop.
        if callback is note_failure and args[0]._exception is None and args[0]._result is None:
            return None
        if self._debug or self._closed:
            return super().call_soon(callback, *args, context=context)
        handle = asyncio.Handle(callback, args, self, context)
        ready.append(handle)
        return handle

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task:
        # node.call returns a future, which users take for a coroutine.
        if type(coro) is not CoroutineType and asyncio.isfuture(coro):
            coro = asyncio.wait_for(coro, None)
        if self._task_factory is None:
            task = asyncio.Task(coro, loop=self, **options)
        else:
            task = self._task_factory(self, coro, **options)
        task._created_at = find_caller()
        task.add_done_callback(note_failure)
        try:
            return task
        finally:
            # The traceback of a task that fails at once keeps this frame, and the task must be freed to be reported.
            del task

    def default_exception_handler(self, context: dict[str, Any]) -> None:
        handle_loop_error(context)


loop = NodeLoop()
