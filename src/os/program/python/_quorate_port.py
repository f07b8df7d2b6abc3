"""The runtime's way out of the sandbox. The files in this folder run inside CPython, and speak ../protocol.ts."""

import itertools
import json
from _json import encode_basestring_ascii, make_encoder
from os import read, write
from typing import Any, Literal

PORT = 3
"""A write is one effect. A read ends the step, and returns the next input as a line."""
LOG_LINE_LENGTH_MAX = 2_000

type Body = dict[str, Any]


class State:
    """The node as of the current step."""

    info: dict[str, Any]

    def __init__(self) -> None:
        self.mode: Literal["api", "stdio"] | None = None
        self.mono_us: float = 0
        self.wall_us: float = 0
        self.log_lines_left = 0
        self.step_count = 0


state = State()
next_id = itertools.count(1).__next__

# json.dumps would build this encoder again for every message.
_encode = make_encoder(None, repr, encode_basestring_ascii, None, ":", ",", False, False, False)
_scan = json.JSONDecoder().scan_once


def to_json(value: object) -> str:
    return "".join(_encode(value, 0))


def from_json(text: str) -> Any:
    return _scan(text, 0)[0]


def emit(*effect: object) -> None:
    write(PORT, to_json(effect).encode())


def log(level: str, text: str) -> None:
    state.log_lines_left -= 1
    if state.log_lines_left >= 0:
        emit("log", level, text[: LOG_LINE_LENGTH_MAX + 1])


def set_mode(mode: Literal["api", "stdio"]) -> None:
    state.mode = mode
    emit("mode", mode)


def begin_step(text: str) -> list[Any]:
    """Takes the clocks from a step's input, and returns its event."""
    fields = from_json(text)
    state.mono_us, state.wall_us, event, state.log_lines_left = fields if len(fields) == 4 else (*fields, 0)
    state.step_count += 1
    return event


def wait_for_step() -> list[Any]:
    """Ends the step in the middle of the program's code, and returns the next event."""
    line = read(PORT, 4_096)
    while not line.endswith(b"\n"):
        line += read(PORT, 65_536)
    return begin_step(line.decode())
