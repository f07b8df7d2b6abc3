"""concurrent.futures.ProcessPoolExecutor, with CPython's own futures."""

import concurrent.futures
import concurrent.futures.process as library
import functools
import itertools
import multiprocessing
import os
import pickle
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import _base
from typing import Any

from _quorate_results import TERMINATED
from _quorate_waiting import poll, wait_until
from _quorate_workers import Workers, check_can_start_workers

CHUNKS_PER_WORKER = 8
"""A future for each item of a long map would cost more than a small call."""
FINAL_STATES = (_base.CANCELLED, _base.CANCELLED_AND_NOTIFIED, _base.FINISHED)
UNUSABLE = "A child process terminated abruptly, the process pool is not usable anymore"

unfinished_executors: dict[Workers, None] = {}


class Future(_base.Future):
    __module__ = _base.__name__

    def done(self) -> bool:
        return poll(lambda: self._state in FINAL_STATES)

    def running(self) -> bool:
        return not self.done() and super().running()

    def cancel(self) -> bool:
        """Its task may still run the call, unless all of that task's remaining calls are cancelled."""
        if not super().cancel():
            return False
        if self._state == _base.CANCELLED:
            self.set_running_or_notify_cancel()
        return True


class ExecutorCall:
    __slots__ = ("future", "pickled")

    def __init__(self) -> None:
        self.future = Future()

    def is_cancelled(self) -> bool:
        return self.future._state in (_base.CANCELLED, _base.CANCELLED_AND_NOTIFIED)

    def start(self) -> None:
        self.future.set_running_or_notify_cancel()

    def finish(self, is_success: bool, value: Any) -> None:
        if self.is_cancelled():
            return
        if is_success:
            self.future.set_result(value)
        else:
            self.future.set_exception(value)


def run_chunk(function: Callable[..., object], chunk: Iterable[tuple[object, ...]]) -> tuple[list[object], object]:
    """In a task. An error must not take the results of the earlier items with it."""
    values = []
    try:
        for args in chunk:
            values.append(function(*args))
    except BaseException as error:
        return values, library._ExceptionWithTraceback(error, error.__traceback__)
    return values, None


def unchunk(chunks: Iterator[tuple[list[object], BaseException | None]]) -> Iterator[object]:
    try:
        for values, error in chunks:
            yield from values
            if error is not None:
                raise error
    finally:
        chunks.close()


class ProcessPoolExecutor(_base.Executor):
    __module__ = library.__name__

    def __init__(
        self,
        max_workers: int | None = None,
        mp_context: Any = None,
        initializer: Callable[..., object] | None = None,
        initargs: Iterable[object] = (),
        *,
        max_tasks_per_child: int | None = None,
    ) -> None:
        if max_workers is not None and max_workers <= 0:
            raise ValueError("max_workers must be greater than 0")
        if initializer is not None and not callable(initializer):
            raise TypeError("initializer must be a callable")
        self._max_workers = max_workers or os.process_cpu_count()
        context = mp_context or multiprocessing.get_context()
        self._workers = Workers(self._max_workers, context, initializer, initargs, is_executor=True)
        self._is_shut_down = False

    def submit(self, fn: Callable[..., object], /, *args: object, **kwargs: object) -> Future:
        check_can_start_workers()
        if self._workers.error is not None:
            raise library.BrokenProcessPool(UNUSABLE)
        if self._is_shut_down:
            raise RuntimeError("cannot schedule new futures after shutdown")
        new_call = ExecutorCall()
        try:
            new_call.pickled = pickle.dumps((fn, args, kwargs))
        except Exception as error:
            new_call.finish(False, error)
        else:
            self._workers.submit(new_call)
            unfinished_executors[self._workers] = None
        return new_call.future

    def map(
        self,
        fn: Callable[..., object],
        *iterables: Iterable[object],
        timeout: float | None = None,
        chunksize: int = 1,
        buffersize: int | None = None,
    ) -> Iterator[object]:
        if chunksize < 1:
            raise ValueError("chunksize must be >= 1.")
        items: Iterable[tuple[object, ...]] = zip(*iterables)
        if buffersize is None:
            items = list(items)
            chunksize = max(chunksize, len(items) // (CHUNKS_PER_WORKER * self._workers.size))
        chunks = itertools.batched(items, chunksize)
        return unchunk(super().map(functools.partial(run_chunk, fn), chunks, timeout=timeout, buffersize=buffersize))

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        self._is_shut_down = True
        if cancel_futures:
            for each in self._workers.unfinished_calls():
                each.future.cancel()
        if wait:
            wait_until(self._workers.is_idle)
            unfinished_executors.pop(self._workers, None)

    def terminate_workers(self) -> None:
        self.shutdown(wait=False, cancel_futures=True)
        self._workers.fail(library.BrokenProcessPool(TERMINATED))

    kill_workers = terminate_workers


def finish_executors() -> None:
    """As in CPython, the process does not end before their calls."""
    wait_until(lambda: all(workers.is_idle() for workers in unfinished_executors))


concurrent.futures.ProcessPoolExecutor = library.ProcessPoolExecutor = ProcessPoolExecutor
