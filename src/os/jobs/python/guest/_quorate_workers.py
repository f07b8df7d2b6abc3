"""
The parent's side of a pool. Starting a task takes over a second, so submitted calls are gathered until the process
waits. Then they are dealt to at most one task for each worker.
"""

import itertools
import os
import pickle
import sys
from collections import deque
from collections.abc import Callable
from concurrent.futures.process import BrokenProcessPool
from enum import IntEnum
from multiprocessing.context import BaseContext
from typing import Any, NamedTuple, Protocol

from _quorate_calls import call, from_base64, state, to_base64
from _quorate_contents import save_files
from _quorate_disk import disk, forget_statuses
from _quorate_imports import sources
from _quorate_open import flush_standard_streams
from _quorate_os import identity

WORKERS_MAX = 400
TERMINATED = "A process in the process pool was terminated abruptly while the future was running or pending."
NESTED = "A worker cannot start a pool of its own. Let the main program submit all the calls."


class Outcome(IntEnum):
    """The first byte of each message from a task. A pickle follows."""

    RETURNED = 0
    RAISED = 1
    STARTED = 2
    BROKEN = 3
    """The task could not get as far as its calls."""


class Setup(NamedTuple):
    """What all tasks of a pool need. The pickles refer to the main file, which a task must import first."""

    sources: dict[str, bytes]
    import_names: dict[str, frozenset[str]]
    directory: str
    import_path: list[str]
    argv: list[str]
    environment: dict[str, str]
    cores: int | None
    parent_pid: int
    is_executor: bool
    initializer: bytes
    forked_globals: dict[str, bytes] | None
    """For the start method fork: the main file's variables."""


class Assignment(NamedTuple):
    name: str
    number: int
    is_repeat: bool
    """This worker has already run its initializer, in an earlier task."""
    reports_start: bool
    calls: list[bytes]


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
news: deque[tuple[int, bytes | int]] = deque()
"""A callback can wait too, and must then continue with the messages that have already arrived."""
worker_numbers = itertools.count(1)


def check_can_start_workers() -> None:
    if state.is_task:
        raise PoolAtImport() if state.is_muted else NotImplementedError(NESTED)


def deal(calls: list[Call], count: int) -> list[list[Call]]:
    """Back and forth, which evens out work that grows from call to call, or that alternates."""
    hands: list[list[Call]] = [[] for _ in range(min(count, len(calls)))]
    for hand, each in zip(itertools.cycle(hands + hands[::-1]), calls):
        hand.append(each)
    return hands


def pickle_globals() -> dict[str, bytes]:
    """Modules, open files and the like come from the task's own import."""
    pickles = {}
    for name, value in list(vars(sys.modules["__main__"]).items()):
        try:
            if not name.startswith("__"):
                pickles[name] = pickle.dumps(value)
        except Exception:
            pass
    return pickles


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
        self._forked_globals = pickle_globals() if context.get_start_method() == "fork" else None
        self._idle = deque(itertools.islice(worker_numbers, self.size))
        self._used: set[int] = set()
        self._submitted: list[Call] = []
        self._hands: deque[list[Call]] = deque()

    def submit(self, new_call: Call) -> None:
        self._submitted.append(new_call)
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
        own_sources = {path: source for path, source in sources.items() if path != state.start["main"]["path"]}
        place = (disk.import_names, disk.directory, sys.path, sys.argv, dict(os.environ), identity.cores, os.getpid())
        setup = (own_sources, *place, self._is_executor, self._initializer, self._forked_globals)
        return to_base64(pickle.dumps(setup))

    def _take_hands(self) -> list[list[Call]]:
        if self._idle:
            self._hands.extend(deal([each for each in self._submitted if not each.is_cancelled()], self.size))
            self._submitted = []
        hands = []
        while self._hands and len(hands) < len(self._idle):
            if hand := [each for each in self._hands.popleft() if not each.is_cancelled()]:
                hands.append(hand)
        if not self._hands and not self._submitted:
            del busy_pools[self]
        return hands

    def start_tasks(self, reports_start: bool) -> None:
        started = [Task(self, self._idle.popleft(), hand, reports_start) for hand in self._take_hands()]
        if not started:
            return
        payloads = []
        for task in started:
            number, pickles = task.worker_number, [each.pickled for each in task.calls]
            assignment = (f"{self._kind}-{number}", number, number in self._used, reports_start, pickles)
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


def handle_message(number: int, task: Task, message: bytes) -> None:
    task.is_starting = False
    outcome = message[0]
    if outcome == Outcome.STARTED:
        return
    try:
        value = pickle.loads(message[1:])
    except Exception as error:
        outcome, value = max(outcome, Outcome.RAISED), error
    if outcome == Outcome.BROKEN:
        task.workers.fail(value)
        return
    finished = task.calls.popleft()
    if not task.calls:
        task.workers.release(number)
    elif task.calls[0].is_cancelled():
        task.workers.end_cancelled_tasks()
    else:
        task.calls[0].start()
    finished.finish(outcome == Outcome.RETURNED, value)


def receive_news(timeout_us: int | None) -> None:
    """Waits for messages from the tasks, and completes their calls."""
    if not news:
        flush_standard_streams()
        save_files()
        for number, item in call("wait", timeout_us):
            news.extend([(number, item)] if isinstance(item, int) else ((number, each) for each in unpack(item)))
        forget_statuses()
    while news:
        number, item = news.popleft()
        if (task := tasks.get(number)) is None:
            continue
        if isinstance(item, int):
            task.workers.fail(BrokenProcessPool(TERMINATED))
        else:
            handle_message(number, task, item)


def unpack(result: str) -> list[bytes]:
    return pickle.loads(from_base64(result))
