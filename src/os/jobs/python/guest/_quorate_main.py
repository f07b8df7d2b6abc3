"""The functions that the engine calls. They prepare the image, and run one process in it."""

import gc
import io
import os
import sys
import time
import traceback
from types import ModuleType

from _quorate_calls import call, emit, from_base64, read_input, start, to_base64


class Output(io.RawIOBase):
    def __init__(self, effect: str) -> None:
        self.effect = effect

    def writable(self) -> bool:
        return True

    def write(self, data: memoryview) -> int:
        emit(self.effect, to_base64(data))
        return len(data)


class Input(io.RawIOBase):
    rest = b""

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: memoryview) -> int:
        if not self.rest:
            sys.stdout.flush()
            self.rest = from_base64(call("stdin"))
        count = min(len(buffer), len(self.rest))
        buffer[:count], self.rest = self.rest[:count], self.rest[count:]
        return count


def load(_: str) -> None:
    time.sleep = lambda seconds: emit("sleep", round(seconds * 1e6))
    os.cpu_count = lambda: call("cores")
    gc.collect()
    gc.freeze()


def run_main() -> int:
    module = sys.modules["__main__"] = ModuleType("__main__")
    try:
        exec(compile(from_base64(start["main"]["content"]), start["main"]["path"], "exec"), module.__dict__)
    except SystemExit as end:
        return end.code if isinstance(end.code, int) else int(end.code is not None)
    except BaseException:
        traceback.print_exc()
        return 1
    return 0


def step(line: str) -> None:
    start.update(read_input(line)[1])
    sys.argv = start["argv"]
    sys.stdin = io.TextIOWrapper(io.BufferedReader(Input()), "utf-8")
    is_terminal = start["isTerminal"]["stdout"]
    sys.stdout = io.TextIOWrapper(io.BufferedWriter(Output("stdout")), "utf-8", line_buffering=is_terminal)
    sys.stderr = io.TextIOWrapper(io.BufferedWriter(Output("stderr")), "utf-8", line_buffering=True)
    status = run_main()
    sys.stdout.flush()
    emit("exit", status)


sys.quorate_load, sys.quorate_step, sys.quorate_describe = load, step, lambda _: None
