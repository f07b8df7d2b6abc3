"""The file calls, on absolute paths. Each takes up to half a second, so recent statuses are remembered."""

import posixpath
from posix import fspath
from time import monotonic, time_ns
from typing import Any, NamedTuple

from _quorate_calls import call, from_base64, state, to_base64
from _quorate_errno import system_error

LIBRARY_PATH = "/lib/python314.zip"
"""Only the interpreter sees this file."""
STATUS_LIFETIME_SECONDS = 2


class Status(NamedTuple):
    is_directory: bool
    size: int
    modified_us: int
    """On the clock wallUs."""


DIRECTORY = Status(True, 0, 0)


class Disk:
    directory = "/"
    statuses: dict[str, Status | None] = {}
    """None if the file is missing."""
    statuses_expiry = 0.0
    muted_files: dict[str, bytes | None] = {}
    """What muted code has created, None for a directory. The parent may have removed the original since."""
    import_names: dict[str, frozenset[str]] = {}
    """The directories that imports have searched. The name of a subdirectory ends with a slash."""


disk = Disk()


def resolve(path: Any) -> str:
    text = fspath(path)
    if isinstance(text, bytes):
        text = text.decode("utf-8", "surrogateescape")
    if "\0" in text:
        raise ValueError("embedded null byte")
    if text == "":
        raise system_error("ENOENT")
    return "/" + posixpath.normpath(posixpath.join(disk.directory, text)).lstrip("/")


def is_within(path: str, directory: str) -> bool:
    return path == directory or path.startswith(directory.rstrip("/") + "/")


def forget_statuses() -> None:
    """For when the program has waited, and so can expect to see what others have changed."""
    disk.statuses.clear()


def recent_statuses() -> dict[str, Status | None]:
    if monotonic() > disk.statuses_expiry:
        disk.statuses.clear()
        disk.statuses_expiry = monotonic() + STATUS_LIFETIME_SECONDS
    return disk.statuses


def fetch_status(path: str) -> Status | None:
    try:
        return Status(*call("stat", path))
    except FileNotFoundError:
        return None


def get_status(path: str) -> Status:
    if is_within(disk.directory, path):
        return DIRECTORY
    statuses = recent_statuses()
    if path not in statuses:
        statuses[path] = None if is_within(path, LIBRARY_PATH) else fetch_status(path)
    if (status := statuses[path]) is not None:
        return status
    if state.is_muted and path in disk.muted_files:
        data = disk.muted_files[path]
        return DIRECTORY if data is None else Status(False, len(data), 0)
    raise system_error("ENOENT")


def list_directory(path: str) -> dict[str, Status]:
    try:
        entries = {name: Status(*fields) for name, *fields in call("list", path)}
    except FileNotFoundError:
        if state.is_muted and path in disk.muted_files:
            return {}
        raise
    statuses = recent_statuses()
    statuses[path] = DIRECTORY
    statuses.update((posixpath.join(path, name), status) for name, status in entries.items())
    return entries


def read_file(path: str) -> bytes:
    try:
        return from_base64(call("read", path))
    except FileNotFoundError:
        if state.is_muted and (data := disk.muted_files.get(path)) is not None:
            return data
        raise


def forget(path: str) -> None:
    disk.statuses.pop(path, None)
    if path.endswith(".py"):
        disk.import_names.pop(posixpath.dirname(path), None)


def write_file(kind: str, path: str, data: bytes, size: int) -> None:
    """`kind` is write, create or append. `size` is the file's afterwards, as far as this process knows."""
    if state.is_muted:
        earlier = disk.muted_files.get(path) if kind == "append" else None
        disk.muted_files[path] = (earlier or b"") + data
        return
    forget(path)
    call(kind, path, to_base64(data))
    recent_statuses()[path] = Status(False, size, time_ns() // 1_000 - state.epoch_us)


def change_entry(kind: str, path: str) -> None:
    """`kind` is remove, mkdir or rmdir."""
    if state.is_muted:
        if kind == "mkdir":
            disk.muted_files[path] = None
        return
    forget(path)
    call(kind, path)
    recent_statuses()[path] = DIRECTORY if kind == "mkdir" else None


def rename_file(source: str, target: str) -> None:
    if state.is_muted:
        return
    forget(source)
    forget(target)
    call("rename", source, target)
