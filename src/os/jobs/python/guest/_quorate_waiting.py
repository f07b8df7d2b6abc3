"""
Everything that blocks: sleeps, the conditions behind futures and results, and asyncio. There are no threads, so the
pools make progress here, and their callbacks run here.
"""

import _thread
import asyncio
import concurrent.futures._base
import math
import operator
import threading
import time
from collections.abc import Callable
from time import monotonic
from types import SimpleNamespace

from _quorate_calls import emit, state
from _quorate_contents import save_files_due_by
from _quorate_disk import forget_statuses
from _quorate_results import news, receive_news
from _quorate_workers import busy_pools, start_tasks, tasks

POLL_INTERVAL_SECONDS = 0.1
START_SECONDS_MAX = 30
"""How much longer a timeout can take, because a laptop's workers start at once and ours do not."""
DEADLOCK = "The program waits for something that cannot happen: it has no threads, and no pool has work left."


class Clock:
    paused_seconds = 0.0
    next_poll_time = 0.0


clock = Clock()


def patient_time() -> float:
    """The clock of timeouts, which stands still while tasks start."""
    return monotonic() - clock.paused_seconds


def idle(seconds: float) -> None:
    if state.is_muted:
        return
    end_time = monotonic() + seconds
    save_files_due_by(end_time)
    emit("sleep", max(0, math.ceil((end_time - monotonic()) * 1e6)))
    forget_statuses()


def wait_until(is_done: Callable[[], object], timeout: float | None = None) -> bool:
    """Returns False after the timeout."""
    deadline = math.inf if timeout is None else patient_time() + timeout
    patience = START_SECONDS_MAX if timeout else 0
    while not is_done():
        began = monotonic()
        seconds_left = max(0, deadline - patient_time())
        start_tasks(reports_start=bool(timeout))
        if is_done():
            break
        if not tasks and not news:
            if timeout is None:
                raise RuntimeError(DEADLOCK)
            idle(seconds_left)
            return False
        is_paused = patience > 0 and any(task.is_starting for task in tasks.values())
        receive_news(None if timeout is None else math.ceil((patience if is_paused else seconds_left) * 1e6))
        if is_paused:
            clock.paused_seconds += monotonic() - began
            patience -= monotonic() - began
        elif patient_time() >= deadline:
            return bool(is_done())
    return True


def poll(is_done: Callable[[], object]) -> bool:
    """A loop that only asks whether a call has finished must see progress."""
    if not is_done() and (tasks or busy_pools) and monotonic() >= clock.next_poll_time:
        clock.next_poll_time = math.inf
        try:
            wait_until(is_done, 0)
        finally:
            clock.next_poll_time = monotonic() + POLL_INTERVAL_SECONDS
    return bool(is_done())


def sleep(seconds: float, /) -> None:
    if not isinstance(seconds, float):
        try:
            seconds = operator.index(seconds)
        except TypeError:
            raise TypeError(f"{type(seconds).__name__!r} object cannot be interpreted as an integer or float") from None
    if math.isnan(seconds):
        raise ValueError("Invalid value NaN (not a number)")
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if tasks or busy_pools:
        wait_until(lambda: False, seconds)
    else:
        idle(seconds)


def wait_for_condition(condition: threading.Condition, timeout: float | None = None) -> bool:
    if not condition._is_owned():
        raise RuntimeError("cannot wait on un-acquired lock")
    waiter = _thread.allocate_lock()
    waiter.acquire()
    condition._waiters.append(waiter)
    saved_lock = condition._release_save()
    try:
        return wait_until(lambda: not waiter.locked(), timeout)
    finally:
        condition._acquire_restore(saved_lock)
        if waiter.locked():
            condition._waiters.remove(waiter)


class EventLoop(asyncio.BaseEventLoop):
    """asyncio's own loop, which has only timers and pools to wait for."""

    def __init__(self) -> None:
        super().__init__()
        self._selector = SimpleNamespace(select=self._select)

    def _select(self, timeout: float | None) -> None:
        if timeout != 0:
            wait_until(lambda: self._ready, timeout)
        elif tasks or busy_pools:
            poll(lambda: False)

    def _process_events(self, events: None) -> None:
        pass

    def _write_to_self(self) -> None:
        pass


time.sleep = sleep
threading.Condition.wait = wait_for_condition
concurrent.futures._base.time = SimpleNamespace(monotonic=patient_time)
asyncio.SelectorEventLoop = asyncio.EventLoop = asyncio.unix_events._DefaultEventLoopPolicy._loop_factory = EventLoop
