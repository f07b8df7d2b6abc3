"""Receives the messages of the pools' tasks, and completes their calls."""

import pickle
from collections import deque
from concurrent.futures.process import BrokenProcessPool

from _quorate_calls import call, from_base64
from _quorate_contents import save_files
from _quorate_disk import forget_statuses
from _quorate_messages import Outcome
from _quorate_open import flush_standard_streams
from _quorate_workers import Task, tasks

TERMINATED = "A process in the process pool was terminated abruptly while the future was running or pending."

news: deque[tuple[int, bytes | int]] = deque()
"""A callback can wait too, and must then continue with the messages that have already arrived."""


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
