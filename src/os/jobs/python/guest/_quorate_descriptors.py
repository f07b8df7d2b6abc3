"""The table of file descriptors, and what they refer to: a file, a standard stream or /dev/null."""

import itertools
import os
from collections.abc import Buffer
from types import TracebackType
from typing import Any

from _quorate_calls import call, emit_bytes, from_base64, state
from _quorate_contents import Content, open_content, save_files
from _quorate_disk import forget_statuses, resolve
from _quorate_errno import system_error

STDIN, STDOUT, STDERR = range(3)


class Device:
    """By itself, this is /dev/null."""

    is_terminal = False
    content: Content | None = None

    def read(self, count: int) -> bytes:
        return b""

    def write(self, data: Buffer) -> int:
        return memoryview(data).nbytes

    def seek(self, offset: int, whence: int) -> int:
        raise system_error("ESPIPE")

    def close(self) -> None:
        pass


class Input(Device):
    rest = memoryview(b"")
    received = b""

    def read(self, count: int) -> bytes:
        if not (self.rest or state.is_task or state.is_stage):
            save_files()
            self.rest = memoryview(from_base64(call("stdin")))
            self.received += self.rest
            forget_statuses()
        data, self.rest = self.rest[:count], self.rest[count:]
        return bytes(data)


class Output(Device):
    """A task holds back an unfinished line, so that the lines of different tasks do not mix."""

    def __init__(self, effect: str) -> None:
        self.effect = effect
        self.held = b""

    def write(self, data: Buffer) -> int:
        data = lines = bytes(data)
        if state.is_muted:
            return len(data)
        if state.is_task or (state.is_stage and self is stderr):
            start, newline, self.held = (self.held + data).rpartition(b"\n")
            lines = start + newline
        if lines:
            emit_bytes(self.effect, lines)
        return len(data)

    def release(self) -> None:
        if self.held:
            emit_bytes(self.effect, self.held)
            self.held = b""


class File(Device):
    content: Content

    def __init__(self, content: Content, flags: int) -> None:
        self.content = content
        self.flags = flags
        self.position = 0

    def read(self, count: int) -> bytes:
        if self.flags & os.O_ACCMODE == os.O_WRONLY:
            raise system_error("EBADF")
        data = self.content.read(self.position, count)
        self.position += len(data)
        return data

    def write(self, data: Buffer) -> int:
        if self.flags & os.O_ACCMODE == os.O_RDONLY:
            raise system_error("EBADF")
        start = self.content.size if self.flags & os.O_APPEND else self.position
        count = self.content.write(start, data)
        self.position = start + count
        return count

    def seek(self, offset: int, whence: int) -> int:
        origin = {os.SEEK_SET: 0, os.SEEK_CUR: self.position, os.SEEK_END: self.content.size}.get(whence)
        if origin is None or origin + offset < 0:
            raise system_error("EINVAL")
        self.position = origin + offset
        return self.position

    def close(self) -> None:
        self.content.save()
        self.content.raise_error()


stdin, stdout, stderr = Input(), Output("stdout"), Output("stderr")
devices: dict[int, Device] = {STDIN: stdin, STDOUT: stdout, STDERR: stderr}
DEVICE_PATHS = {"/dev/null": Device(), "/dev/stdin": stdin, "/dev/stdout": stdout, "/dev/stderr": stderr}


class Using:
    """Resolves a path for an operation, which must see the earlier writes. An OSError gets the path as it was given."""

    def __init__(self, path: Any, target: Any = None) -> None:
        self.path = os.fspath(path)
        self.target = target

    def __enter__(self) -> str:
        try:
            absolute = resolve(self.path)
        except OSError as error:
            error.filename = self.path
            raise
        save_files(absolute)
        return absolute

    def __exit__(self, kind: object, error: BaseException | None, traceback: TracebackType | None) -> None:
        if isinstance(error, OSError):
            error.filename = self.path
            if self.target is not None:
                error.filename2 = os.fspath(self.target)


def device_of(descriptor: int) -> Device:
    if descriptor not in devices:
        raise system_error("EBADF")
    return devices[descriptor]


def open_descriptor(path: Any, flags: int, mode: int = 0o777, *, dir_fd: None = None) -> int:
    with Using(path) as absolute:
        is_nameless = flags & os.O_TMPFILE == os.O_TMPFILE
        device = DEVICE_PATHS.get(absolute) or File(
            Content(None) if is_nameless else open_content(absolute, flags), flags
        )
    descriptor = next(number for number in itertools.count() if number not in devices)
    devices[descriptor] = device
    return descriptor


def close_descriptor(descriptor: int) -> None:
    device = device_of(descriptor)
    del devices[descriptor]
    device.close()


def truncate_descriptor(descriptor: int, size: int) -> None:
    content = device_of(descriptor).content
    if content is None or size < 0:
        raise system_error("EINVAL")
    content.resize(size)


def sync_descriptor(file: Any) -> None:
    if (content := device_of(file if isinstance(file, int) else file.fileno()).content) is not None:
        content.save()
        content.raise_error()


os.open, os.close, os.ftruncate = open_descriptor, close_descriptor, truncate_descriptor
os.fsync = os.fdatasync = sync_descriptor
os.read = lambda descriptor, count: device_of(descriptor).read(count)
os.write = lambda descriptor, data: device_of(descriptor).write(data)
os.lseek = lambda descriptor, offset, whence: device_of(descriptor).seek(offset, whence)
os.isatty = lambda descriptor: descriptor in devices and devices[descriptor].is_terminal
