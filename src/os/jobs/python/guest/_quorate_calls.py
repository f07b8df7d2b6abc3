"""The process's way out of the sandbox. The files in this folder run inside CPython, and speak ../system-calls.ts."""

import errno
import json
from _json import encode_basestring_ascii, make_encoder
from binascii import a2b_base64, b2a_base64
from collections.abc import Buffer
from posix import read, strerror, write
from typing import Any

PORT = 3
"""A write is one effect. A read ends the step, and returns the next input as a line."""
READ_BYTES = 65_536

start: dict[str, Any] = {}
"""The StartInfo. Empty while the image is made."""

# The program can replace the functions of json, and json.dumps would build this encoder again for every effect.
_encode = make_encoder(None, repr, encode_basestring_ascii, None, ":", ",", False, False, False)
_scan = json.JSONDecoder().scan_once

from_base64 = a2b_base64


def to_base64(data: Buffer) -> str:
    return b2a_base64(data, newline=False).decode()


def read_input(line: str) -> Any:
    """The engine has already taken the clocks, which precede the value."""
    return _scan(line, 0)[0][2]


def emit(*effect: object) -> None:
    write(PORT, "".join(_encode(effect, 0)).encode())


def system_error(name: str, *paths: object, message: str | None = None) -> OSError:
    number = getattr(errno, name)
    error = OSError(number, message or strerror(number), *paths[:1])
    if len(paths) > 1:
        error.filename2 = paths[1]
    return error


def call(*request: object) -> Any:
    """Makes a system call. Its OSError names no file."""
    emit("call", request)
    chunks = [read(PORT, READ_BYTES)]
    while not chunks[-1].endswith(b"\n"):
        chunks.append(read(PORT, READ_BYTES))
    reply = read_input(b"".join(chunks).decode())
    if reply[0] == "error":
        raise system_error(reply[1], message=reply[2])
    return reply[1]
