"""
The content of an open file, which all of its descriptors share. It is read whole. A flush is saved at once, but further
ones within a second are gathered, until the file is closed or somebody could look at it. The home is told
of them meanwhile, and saves them if the process is killed.
"""

import os
from collections.abc import Buffer
from time import monotonic
from weakref import WeakValueDictionary

from _quorate_calls import emit, state, to_base64
from _quorate_disk import get_status, is_within, read_file, recent_statuses, write_file
from _quorate_errno import system_error

FILE_BYTES_MAX = 1_638_400
SAVE_INTERVAL_SECONDS = 1


class Content:
    def __init__(self, path: str | None) -> None:
        self.path = path
        """None if the file has no name, or no longer."""
        self.data = bytearray()
        self.unread_size = 0
        """The bytes before `data`, which appending does not need."""
        self.saved_size: int | None = 0
        """None if the disk does not have the start of this content."""
        self.next_save_time = 0.0
        self.error: OSError | None = None
        """A failed save is reported by the file's next operation, as in Unix."""

    @property
    def size(self) -> int:
        return self.unread_size + len(self.data)

    def load(self) -> None:
        self.save()
        if self.path is not None:
            self.data = bytearray(read_file(self.path))
            self.unread_size, self.saved_size = 0, len(self.data)

    def read(self, position: int, count: int) -> bytes:
        if position < self.unread_size:
            self.load()
        start = position - self.unread_size
        return bytes(memoryview(self.data)[start : start + count])

    def write(self, position: int, data: Buffer) -> int:
        # Before the change, because a buffer repeats a write that has failed.
        self.raise_error()
        data = bytes(data)
        if position > self.size:
            self.resize(position)
        self._prepare_change(position, position + len(data))
        start = position - self.unread_size
        self.data[start : start + len(data)] = data
        if monotonic() >= self.next_save_time:
            self.save()
        else:
            self.announce(position, data)
        return len(data)

    def resize(self, size: int) -> None:
        self._prepare_change(size, size)
        del self.data[size - self.unread_size :]
        zeros = bytes(size - self.size)
        self.data += zeros
        self.announce(size - len(zeros), zeros)

    def announce(self, position: int, data: bytes) -> None:
        if self.path is not None and not state.is_muted:
            emit("unsaved", self.path, to_base64(data), (position, self.size) if self.saved_size is None else None)

    def save(self) -> None:
        if unsaved.pop(self, None) is None or self.path is None:
            return
        saved_size, self.saved_size = self.saved_size, self.size
        try:
            if saved_size is None:
                write_file("write", self.path, bytes(self.data), self.size)
            elif saved_size < self.size:
                write_file("append", self.path, bytes(self.data[saved_size - self.unread_size :]), self.size)
        except OSError as error:
            error.filename = self.path
            self.error = error
        self.next_save_time = monotonic() + SAVE_INTERVAL_SECONDS

    def raise_error(self) -> None:
        error, self.error = self.error, None
        if error is not None:
            raise error

    def _prepare_change(self, start: int, end: int) -> None:
        if end > FILE_BYTES_MAX and self.path is not None:
            error = system_error("EFBIG", "A file can hold at most 1,600 KB. Split the data into several files")
            error.filename = self.path
            raise error
        is_overwriting = self.saved_size is not None and start < self.saved_size
        if is_overwriting and self.unread_size > 0:
            self.load()
        if is_overwriting:
            self.saved_size = None
        unsaved[self] = True


contents: WeakValueDictionary[str, Content] = WeakValueDictionary()
unsaved: dict[Content, bool] = {}


def save_files(within: str = "/") -> None:
    for content in list(unsaved):
        if content.path is None or is_within(content.path, within):
            content.save()


def save_files_due_by(time: float) -> None:
    for content in list(unsaved):
        if content.next_save_time <= time:
            content.save()


def move_content(source: str, target: str | None) -> None:
    """Open files follow a rename, and outlive a removal."""
    content = contents.pop(source, None)
    if target is not None and (replaced := contents.pop(target, None)) is not None:
        replaced.path = None
    if content is not None:
        content.path = target
        if target is not None:
            contents[target] = content


def empty_content(content: Content, path: str, kind: str) -> None:
    status = recent_statuses().get(path)
    # A file that exists cannot fail to open, so emptying it can wait for the first write.
    can_wait = kind == "write" and status is not None and not status.is_directory
    if not can_wait:
        write_file(kind, path, b"", 0)
    content.data, content.unread_size, content.saved_size = bytearray(), 0, None if can_wait else 0
    if can_wait:
        unsaved[content] = True
        content.announce(0, b"")


def open_existing(content: Content, path: str, flags: int) -> None:
    if flags & os.O_ACCMODE != os.O_WRONLY:
        content.load()
        return
    status = get_status(path)
    if status.is_directory:
        raise system_error("EISDIR")
    if status.size != content.size:
        content.data, content.unread_size, content.saved_size = bytearray(), status.size, status.size


def open_content(path: str, flags: int) -> Content:
    """The file's earlier changes must have been saved."""
    content = contents.get(path) or Content(path)
    if flags & os.O_CREAT and flags & os.O_EXCL:
        empty_content(content, path, "create")
    elif flags & os.O_TRUNC:
        if not flags & os.O_CREAT:
            get_status(path)
        empty_content(content, path, "write")
    else:
        try:
            open_existing(content, path, flags)
        except FileNotFoundError:
            if not flags & os.O_CREAT:
                raise
            # Another task may be creating the file too.
            empty_content(content, path, "append")
    contents[path] = content
    return content
