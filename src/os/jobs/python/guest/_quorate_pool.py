"""multiprocessing.Pool. CPython's own class still cuts the work into chunks and collects the results."""

import multiprocessing
import multiprocessing.pool as library
import os
import pickle
from collections.abc import Callable, Iterable, Iterator
from types import SimpleNamespace
from typing import Any

from _quorate_waiting import poll, wait_until
from _quorate_workers import Workers, check_can_start_workers, start_tasks

type Work = tuple[int, int, Callable[..., object], Any, dict[str, Any]]
"""The job, the index within it, the function and its arguments."""
type SetLength = Callable[[int], None]
"""Only imap has one, because its input can have any length."""


class PoolCall:
    __slots__ = ("jobs", "job", "index", "pickled")

    def __init__(self, jobs: dict[int, Any], job: int, index: int) -> None:
        self.jobs, self.job, self.index = jobs, job, index

    def is_cancelled(self) -> bool:
        return False

    def start(self) -> None:
        pass

    def finish(self, is_success: bool, value: Any) -> None:
        if (result := self.jobs.get(self.job)) is not None:
            result._set(self.index, (is_success, value))


class Pool(library.Pool):
    __module__ = library.__name__

    def __init__(
        self,
        processes: int | None = None,
        initializer: Callable[..., object] | None = None,
        initargs: Iterable[object] = (),
        maxtasksperchild: int | None = None,
        context: Any = None,
    ) -> None:
        check_can_start_workers()
        if processes is None:
            processes = os.process_cpu_count()
        if processes < 1:
            raise ValueError("Number of processes must be at least 1")
        if maxtasksperchild is not None and (not isinstance(maxtasksperchild, int) or maxtasksperchild <= 0):
            raise ValueError("maxtasksperchild must be a positive int or None")
        if initializer is not None and not callable(initializer):
            raise TypeError("initializer must be a callable")
        context = context or multiprocessing.get_context()
        self._workers = Workers(processes, context, initializer, initargs, is_executor=False)
        self._processes = processes
        self._pool = range(self._workers.size)
        self._cache: dict[int, Any] = {}
        self._taskqueue = SimpleNamespace(put=self._submit)
        self._state = library.RUN

    def __del__(self) -> None:
        pass

    def _pickle_calls(self, works: Iterable[Work], set_length: SetLength | None) -> Iterator[PoolCall]:
        count = 0
        for count, (job, index, *target) in enumerate(works, 1):
            new_call = PoolCall(self._cache, job, index)
            try:
                new_call.pickled = pickle.dumps(target)
            except Exception as error:
                new_call.finish(False, error)
            else:
                yield new_call
        if set_length is not None:
            set_length(count)

    def _submit(self, item: tuple[Iterable[Work], SetLength | None]) -> None:
        works, set_length = item
        calls = self._pickle_calls(works, set_length)
        if set_length is not None:
            self._workers.submit_lazily(calls)
            return
        for each in calls:
            self._workers.submit(each)

    def close(self) -> None:
        if self._state == library.RUN:
            self._state = library.CLOSE
            start_tasks(reports_start=False)

    def terminate(self) -> None:
        self._state = library.TERMINATE
        self._workers.terminate()

    def join(self) -> None:
        if self._state == library.RUN:
            raise ValueError("Pool is still running")
        wait_until(self._workers.is_idle)


# The destructor reads it, even after a refusal.
library.Pool._state = library.INIT
library.Pool = Pool
library.ApplyResult.ready = lambda result: poll(result._event.is_set)
# The default of Linux. All methods start tasks in the same way.
multiprocessing.context.ForkServerContext._check_available = lambda context: None
multiprocessing.context._default_context._default_context = multiprocessing.get_context("forkserver")
