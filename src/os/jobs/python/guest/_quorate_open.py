"""`open` and the standard streams: CPython's own buffers and text layer, on top of the runtime's descriptors."""

import builtins
import contextlib
import io
import os
import sys
import tokenize
from collections.abc import Buffer, Callable, Iterator
from typing import IO, Any
from weakref import WeakKeyDictionary

from _quorate_calls import state
from _quorate_contents import save_files
from _quorate_descriptors import (
    STDERR,
    STDIN,
    STDOUT,
    close_descriptor,
    device_of,
    open_descriptor,
    stderr,
    stdin,
    stdout,
    truncate_descriptor,
)

type Opener = Callable[[Any, int], int]

CREATION_FLAGS = {"r": 0, "w": os.O_CREAT | os.O_TRUNC, "x": os.O_CREAT | os.O_EXCL, "a": os.O_CREAT | os.O_APPEND}
READ_ALL_BYTES = 2**30

open_files: WeakKeyDictionary[IO[Any], None] = WeakKeyDictionary()
"""Those that can be written, in the order of their opening."""


class FileIO(io.RawIOBase):
    __module__ = "_io"
    closefd = False

    def __init__(self, file: Any, mode: str = "r", closefd: bool = True, opener: Opener | None = None) -> None:
        kind = next(letter for letter in mode if letter in CREATION_FLAGS)
        self._can_read, self._can_write = kind == "r" or "+" in mode, kind != "r" or "+" in mode
        self.mode = "rb+" if kind == "w" and "+" in mode else f"{kind}b{'+' * ('+' in mode)}"
        self.name = self._descriptor = file
        if not isinstance(file, int):
            if not closefd:
                raise ValueError("Cannot use closefd=False with file name")
            self.name = os.fspath(file)
            access = os.O_RDWR if "+" in mode else os.O_RDONLY if kind == "r" else os.O_WRONLY
            self._descriptor = (opener or open_descriptor)(self.name, access | CREATION_FLAGS[kind])
        self._device = device_of(self._descriptor)
        self.closefd = closefd
        if kind == "a" and self.seekable():
            self.seek(0, os.SEEK_END)

    def __repr__(self) -> str:
        details = "[closed]" if self.closed else f"name={self.name!r} mode={self.mode!r} closefd={self.closefd}"
        return f"<_io.FileIO {details}>"

    def _check(self, is_allowed: bool = True, action: str = "") -> None:
        if self.closed:
            raise ValueError("I/O operation on closed file")
        if not is_allowed:
            raise io.UnsupportedOperation(f"File not open for {action}")

    def readable(self) -> bool:
        return self._can_read

    def writable(self) -> bool:
        return self._can_write

    def seekable(self) -> bool:
        return self._device.content is not None

    def isatty(self) -> bool:
        return self._device.is_terminal

    def fileno(self) -> int:
        self._check()
        return self._descriptor

    def readinto(self, buffer: Buffer) -> int:
        self._check(self._can_read, "reading")
        view = memoryview(buffer).cast("B")
        data = self._device.read(len(view))
        view[: len(data)] = data
        return len(data)

    def readall(self) -> bytes:
        self._check(self._can_read, "reading")
        return b"".join(iter(lambda: self._device.read(READ_ALL_BYTES), b""))

    def write(self, data: Buffer) -> int:
        if self.closed or not self._can_write:
            self._check(False, "writing")
        return self._device.write(data)

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        self._check()
        return self._device.seek(offset, whence)

    def truncate(self, size: int | None = None) -> int:
        self._check(self._can_write, "writing")
        size = self.tell() if size is None else size
        truncate_descriptor(self._descriptor, size)
        return size

    def close(self) -> None:
        if self.closed:
            return
        super().close()
        if self.closefd:
            close_descriptor(self._descriptor)


def check_mode(mode: str, encoding: str | None, errors: str | None, newline: str | None) -> None:
    if not isinstance(mode, str):
        raise TypeError(f"open() argument 'mode' must be str, not {type(mode).__name__}")
    letters = set(mode)
    if letters - set("rwxabt+") or len(letters) < len(mode):
        raise ValueError(f"invalid mode: {mode!r}")
    if letters >= set("bt"):
        raise ValueError("can't have text and binary mode at once")
    if len(letters & CREATION_FLAGS.keys()) > 1:
        raise ValueError("must have exactly one of create/read/write/append mode")
    if not letters & CREATION_FLAGS.keys():
        raise ValueError("Must have exactly one of create/read/write/append mode and at most one plus")
    for name, value in [("an encoding", encoding), ("an errors", errors), ("a newline", newline)]:
        if "b" in mode and value is not None:
            raise ValueError(f"binary mode doesn't take {name} argument")


def open(
    file: Any,
    mode: str = "r",
    buffering: int = -1,
    encoding: str | None = None,
    errors: str | None = None,
    newline: str | None = None,
    closefd: bool = True,
    opener: Opener | None = None,
) -> IO[Any]:
    check_mode(mode, encoding, errors, newline)
    if not isinstance(buffering, int):
        raise TypeError(f"{type(buffering).__name__!r} object cannot be interpreted as an integer")
    if buffering == 0 and "b" not in mode:
        raise ValueError("can't have unbuffered text I/O")
    result = raw = FileIO(file, mode, closefd, opener)
    if buffering != 0:
        layer = io.BufferedRandom if "+" in mode else io.BufferedReader if "r" in mode else io.BufferedWriter
        result = layer(raw, buffering if buffering > 1 else io.DEFAULT_BUFFER_SIZE)
    if "b" not in mode:
        encoding = "UTF-8" if encoding in (None, "locale") else encoding
        result = io.TextIOWrapper(result, encoding, errors, newline, line_buffering=buffering == 1 or raw.isatty())
        result.mode = mode
    if raw.writable():
        open_files[result] = None
    return result


def open_standard_streams() -> None:
    """While the image is made, which saves each process the work."""
    for descriptor, name, mode in [(STDIN, "stdin", "r"), (STDOUT, "stdout", "w"), (STDERR, "stderr", "w")]:
        errors = "backslashreplace" if descriptor == STDERR else "strict"
        stream = open(descriptor, mode, 1, "utf-8", errors, "\n", closefd=False)
        stream.buffer.raw.name = f"<{name}>"
        setattr(sys, name, stream)
        setattr(sys, f"__{name}__", stream)


def connect_standard_streams(is_terminal: dict[str, bool]) -> None:
    stdin.is_terminal, stdout.is_terminal, stderr.is_terminal = is_terminal["stdin"], is_terminal["stdout"], True
    if not (stdout.is_terminal or state.is_task):
        sys.stdout.reconfigure(line_buffering=False)


def flush_standard_streams() -> None:
    for stream in (sys.stdout, sys.stderr, sys.__stdout__, sys.__stderr__):
        # The program may have closed or replaced a stream.
        try:
            stream.flush()
        except Exception:
            pass
    stdout.release()
    stderr.release()


def flush_open_files() -> list[OSError]:
    """Returns the errors."""
    errors = []
    for file in list(open_files):
        try:
            file.flush()
        except OSError as error:
            errors.append(error)
        except ValueError:
            pass  # The file is closed or detached.
    save_files()
    return errors


@contextlib.contextmanager
def muted() -> Iterator[None]:
    was_muted = state.is_muted
    flush_open_files()
    state.is_muted = True
    try:
        yield
    finally:
        flush_open_files()
        state.is_muted = was_muted


builtins.open = io.open = tokenize._builtin_open = open
io.open_code = lambda path: open(path, "rb")
io.FileIO = FileIO
