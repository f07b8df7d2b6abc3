"""The process's way out of the sandbox. The files in this folder run inside CPython, and speak ../system-calls.ts."""

import gc
import json
from _json import encode_basestring_ascii, make_encoder
from binascii import a2b_base64, b2a_base64
from collections.abc import Buffer
from posix import read, write
from time import time
from typing import Any

from _quorate_errno import system_error

PORT = 3
"""A write is one effect. A read ends the step, and returns the next input as a line."""
READ_BYTES = 65_536
RUNTIME_FILE_NAME = "<quorate>"
"""The engine compiles every module of this folder under this name."""


class State:
    start: dict[str, Any]
    """The StartInfo."""
    epoch_us = 0
    """The engine's offset between the clock wallUs and time.time()."""
    is_task = False
    is_stage = False
    """It is a mapper or a reducer."""
    is_muted = False
    """A task is repeating code that has already run, so it prints nothing and changes no file."""


state = State()

# The program can replace the functions of json, and json.dumps would build this encoder again for every effect.
_encode = make_encoder(None, repr, encode_basestring_ascii, None, ":", ",", False, False, False)
_scan = json.JSONDecoder().scan_once

from_base64 = a2b_base64


def to_base64(data: Buffer) -> str:
    return b2a_base64(data, newline=False).decode()


def read_start(line: str) -> dict[str, Any]:
    _, wall_us, (_, state.start) = _scan(line, 0)[0]
    state.is_task = state.start["task"] is not None
    state.is_stage = "stage" in state.start
    state.epoch_us = round(time() - wall_us / 1e6) * 1_000_000
    return state.start


def emit(*effect: object) -> None:
    write(PORT, "".join(_encode(effect, 0)).encode())


def emit_bytes(kind: str, data: Buffer) -> None:
    """The same as emit with to_base64, for much less fuel."""
    write(PORT, b'["%b","%b"]' % (kind.encode(), b2a_base64(data, newline=False)))


def read_reply() -> Any:
    chunks = [read(PORT, READ_BYTES)]
    while not chunks[-1].endswith(b"\n"):
        chunks.append(read(PORT, READ_BYTES))
    _, _, value = _scan(b"".join(chunks).decode(), 0)[0]
    return value


def call(*request: object) -> Any:
    """Makes a system call. Its OSError names no file."""
    # A collection could close a forgotten file, and so make another call before this one has its reply.
    was_collecting = gc.isenabled()
    gc.disable()
    try:
        emit("call", request)
        reply = read_reply()
    finally:
        if was_collecting:
            gc.enable()
    if reply[0] == "error":
        raise system_error(reply[1], reply[2])
    return reply[1]
