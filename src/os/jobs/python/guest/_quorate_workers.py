"""
The parent's side of a pool. Starting a task takes over a second, so submitted calls are gathered until the process
waits. Then they are dealt to at most one task for each worker.
"""

import itertools
import os
import pickle
import sys
from collections import deque
from collections.abc import Callable, Iterator
from multiprocessing.context import BaseContext
from typing import Any, Protocol

from _quorate_calls import call, state, to_base64
from _quorate_contents import save_files
from _quorate_descriptors import stdin
from _quorate_disk import disk
from _quorate_imports import sources
from _quorate_messages import Assignment, Fork, Setup
from _quorate_open import flush_standard_streams
from _quorate_os import identity

WORKERS_MAX = 400
LAZY_CALLS_MAX = 10_000
"""Taken from an iterator at once."""
NESTED = "A worker cannot start a pool of its own. Let the main program submit all the calls."
IN_STAGE = "A mapper or reducer cannot start a pool. mapreduce already runs many of them in parallel."


class PoolAtImport(BaseException):
    """A task has reached the creation of a pool while it imports the main file."""


class Call(Protocol):
    pickled: bytes

    def is_cancelled(self) -> bool: ...
    def start(self) -> None: ...
    def finish(self, is_success: bool, value: Any) -> None: ...


class Task:
    def __init__(self, workers: Workers, number: int, calls: list[Call], is_starting: bool) -> None:
        self.workers = workers
        self.worker_number = number
        self.calls = deque(calls)
        self.is_starting = is_starting


busy_pools: dict[Workers, None] = {}
"""Those with calls that no task has yet."""
tasks: dict[int, Task] = {}
"""Those that owe results, by number."""
worker_numbers = itertools.count(1)


def check_can_start_workers() -> None:
    if state.is_stage:
        raise NotImplementedError(IN_STAGE)
    if state.is_task:
        raise PoolAtImport() if state.is_muted else NotImplementedError(NESTED)


def deal(calls: list[Call], count: int) -> list[list[Call]]:
    """Back and forth, which evens out work that grows from call to call, or that alternates."""
    hands: list[list[Call]] = [[] for _ in range(min(count, len(calls)))]
    for hand, each in zip(itertools.cycle(hands + hands[::-1]), calls):
        hand.append(each)
    return hands


def capture_fork() -> Fork:
    """Modules, open files and the like come from the task's own import."""
    pickles = {}
    for name, value in list(vars(sys.modules["__main__"]).items()):
        try:
            if not name.startswith("__"):
                pickles[name] = pickle.dumps(value)
        except Exception:
            pass
    return Fork(stdin.received, pickles)


class Workers:
    def __init__(
        self,
        size: int,
        context: BaseContext,
        initializer: Callable[..., object] | None,
        initargs: Any,
        is_executor: bool,
    ) -> None:
        self.size = min(size, WORKERS_MAX)
        self.error: Exception | None = None
        """Set once a worker has died."""
        self._is_executor = is_executor
        self._kind = (
            context.Process.__name__ if is_executor else context.Process.__name__.replace("Process", "PoolWorker")
        )
        self._initializer = pickle.dumps((initializer, initargs))
        self._fork = capture_fork() if context.get_start_method() == "fork" else None
        self._idle = deque(itertools.islice(worker_numbers, self.size))
        self._used: set[int] = set()
        self._submitted: list[Call] = []
        self._iterators: deque[Iterator[Call]] = deque()
        self._hands: deque[list[Call]] = deque()

    def submit(self, new_call: Call) -> None:
        self._submitted.append(new_call)
        busy_pools[self] = None

    def submit_lazily(self, calls: Iterator[Call]) -> None:
        """The iterator can be endless."""
        first_calls = list(itertools.islice(calls, LAZY_CALLS_MAX))
        self._submitted += first_calls
        if len(first_calls) == LAZY_CALLS_MAX:
            self._iterators.append(calls)
        busy_pools[self] = None

    def _own_tasks(self) -> dict[int, Task]:
        return {number: task for number, task in tasks.items() if task.workers is self}

    def is_idle(self) -> bool:
        return self not in busy_pools and len(self._idle) == self.size

    def unfinished_calls(self) -> list[Call]:
        return list(
            itertools.chain(*(task.calls for task in self._own_tasks().values()), *self._hands, self._submitted)
        )

    def _shared_text(self) -> str:
        setup = Setup(
            sources={path: source for path, source in sources.items() if path != state.start["main"]["path"]},
            import_names=disk.import_names,
            directory=disk.directory,
            import_path=sys.path,
            argv=sys.argv,
            environment=dict(os.environ),
            cores=identity.cores,
            parent_pid=os.getpid(),
            is_executor=self._is_executor,
            initializer=self._initializer,
            fork=self._fork,
        )
        return to_base64(pickle.dumps(setup))

    def _take_hands(self) -> list[list[Call]]:
        while self._idle and self._iterators and not self._hands and not self._submitted:
            self.submit_lazily(self._iterators.popleft())
        if self._idle:
            self._hands.extend(deal([each for each in self._submitted if not each.is_cancelled()], self.size))
            self._submitted = []
        hands = []
        while self._hands and len(hands) < len(self._idle):
            if hand := [each for each in self._hands.popleft() if not each.is_cancelled()]:
                hands.append(hand)
        if not self._hands and not self._submitted and not self._iterators:
            busy_pools.pop(self, None)
        return hands

    def start_tasks(self, reports_start: bool) -> None:
        started = [Task(self, self._idle.popleft(), hand, reports_start) for hand in self._take_hands()]
        if not started:
            return
        payloads = []
        for task in started:
            number, pickles = task.worker_number, [each.pickled for each in task.calls]
            assignment = Assignment(f"{self._kind}-{number}", number, number in self._used, reports_start, pickles)
            payloads.append(to_base64(pickle.dumps(assignment)))
            self._used.add(number)
            task.calls[0].start()
        try:
            tasks.update(enumerate(started, call("spawn", self._shared_text(), payloads)))
        except OSError as error:
            self._hands.extend(list(task.calls) for task in started)
            self._idle.extend(task.worker_number for task in started)
            self.fail(error)

    def _end_tasks(self, numbers: list[int]) -> None:
        for number in numbers:
            self.release(number)
        if numbers:
            call("terminate", numbers)

    def release(self, number: int) -> None:
        self._idle.append(tasks.pop(number).worker_number)

    def end_cancelled_tasks(self) -> None:
        own_tasks = self._own_tasks().items()
        self._end_tasks([number for number, task in own_tasks if all(each.is_cancelled() for each in task.calls)])

    def terminate(self) -> None:
        self._submitted = []
        self._iterators.clear()
        self._hands.clear()
        busy_pools.pop(self, None)
        self._end_tasks(list(self._own_tasks()))

    def fail(self, error: Exception) -> None:
        self.error = error
        calls = self.unfinished_calls()
        self.terminate()
        for each in calls:
            each.finish(False, error)


def start_tasks(reports_start: bool) -> None:
    if busy_pools:
        flush_standard_streams()
        save_files()
    for workers in list(busy_pools):
        workers.start_tasks(reports_start)
