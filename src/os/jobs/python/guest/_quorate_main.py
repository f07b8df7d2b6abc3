"""The functions that the engine calls. They prepare the image that all processes share, and run one process in it."""

import gc
import logging
import random
import sys
import time

# The replacements of `open` and of `os` come first, because other modules of the library keep references to them.
import _quorate_open
import _quorate_os
import _quorate_pool
from _quorate_calls import emit, read_start, state
from _quorate_disk import disk
from _quorate_imports import set_up_imports
from _quorate_library import prepare_library
from _quorate_program import run_program
from _quorate_stage import become_stage
from _quorate_task import run_task
from _quorate_tracebacks import describe_stop


def load(_: str) -> None:
    prepare_library()
    _quorate_open.open_standard_streams()
    gc.collect()
    # A collection then visits only the program's own objects.
    gc.freeze()


def step(line: str) -> None:
    start = read_start(line)
    random.seed(sum(word << 32 * position for position, word in enumerate(start["seed"])))
    logging._startTime = time.time_ns()
    sys.argv, disk.directory = start["argv"], start["directory"]
    _quorate_open.connect_standard_streams(start["isTerminal"])
    if state.is_stage:
        become_stage()
    if not state.is_task:
        set_up_imports()
    emit("exit", run_task() if state.is_task else run_program())


sys.quorate_load, sys.quorate_step, sys.quorate_describe = load, step, describe_stop
