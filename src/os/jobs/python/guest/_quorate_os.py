"""The functions of `os` that take paths, and the process's identity. pathlib, glob and shutil build on them."""

import functools
import os
import posixpath
import stat
import zlib
from collections.abc import Iterator
from typing import Any, Self

from _quorate_calls import call, state
from _quorate_contents import move_content, save_files
from _quorate_descriptors import DEVICE_PATHS, Using, device_of
from _quorate_disk import Status, change_entry, disk, get_status, is_within, list_directory, rename_file, resolve
from _quorate_errno import system_error

HOST_NAME = "quorate"
TERMINAL_SIZE = os.terminal_size((80, 24))
BLOCK_BYTES = 4_096
DEVICE_STATUS = os.stat_result((stat.S_IFCHR | 0o666, 0, 0, 1, 0, 0, 0, 0, 0, 0))


def to_stat_result(path: str, status: Status) -> os.stat_result:
    mode = stat.S_IFDIR | 0o755 if status.is_directory else stat.S_IFREG | 0o644
    # Comparing two files needs a number for each.
    inode = zlib.crc32(path.encode("utf-8", "surrogatepass"))
    time_us = state.epoch_us + status.modified_us
    times = [time_us // 1_000_000] * 3 + [time_us / 1e6] * 3 + [time_us * 1_000] * 3
    return os.stat_result((mode, inode, 1, 1, 0, 0, status.size, *times, BLOCK_BYTES, -(-status.size // 512)))


def stat_descriptor(descriptor: int) -> os.stat_result:
    content = device_of(descriptor).content
    return DEVICE_STATUS if content is None else to_stat_result(content.path or "", Status(False, content.size, 0))


def stat_path(path: Any, *, dir_fd: None = None, follow_symlinks: bool = True) -> os.stat_result:
    if isinstance(path, int):
        return stat_descriptor(path)
    with Using(path) as absolute:
        return DEVICE_STATUS if absolute in DEVICE_PATHS else to_stat_result(absolute, get_status(absolute))


class DirEntry:
    def __init__(self, directory: Any, name: str, absolute: str, status: Status) -> None:
        self.name = name.encode() if isinstance(directory, bytes) else name
        self.path = posixpath.join(directory, self.name)
        self._absolute, self._status = absolute, status

    def __repr__(self) -> str:
        return f"<DirEntry {self.name!r}>"

    def __fspath__(self) -> Any:
        return self.path

    def is_dir(self, *, follow_symlinks: bool = True) -> bool:
        return self._status.is_directory

    def is_file(self, *, follow_symlinks: bool = True) -> bool:
        return not self._status.is_directory

    def is_symlink(self) -> bool:
        return False

    is_junction = is_symlink

    def stat(self, *, follow_symlinks: bool = True) -> os.stat_result:
        return to_stat_result(self._absolute, self._status)

    def inode(self) -> int:
        return self.stat().st_ino


class ScandirIterator(Iterator[DirEntry]):
    def __init__(self, path: Any = None) -> None:
        directory = "." if path is None else os.fspath(path)
        with Using(directory) as absolute:
            entries = list_directory(absolute).items()
        self._entries = (DirEntry(directory, name, posixpath.join(absolute, name), each) for name, each in entries)

    def __next__(self) -> DirEntry:
        return next(self._entries)

    def __enter__(self) -> Self:
        return self

    def close(self, *error: object) -> None:
        self._entries.close()

    __exit__ = close


def remove(path: Any, *, dir_fd: None = None) -> None:
    with Using(path) as absolute:
        change_entry("remove", absolute)
        move_content(absolute, None)


def mkdir(path: Any, mode: int = 0o777, *, dir_fd: None = None) -> None:
    with Using(path) as absolute:
        change_entry("mkdir", absolute)


def rmdir(path: Any, *, dir_fd: None = None) -> None:
    with Using(path) as absolute:
        change_entry("rmdir", absolute)


def move_entry(source: str, target: str, is_directory: bool) -> None:
    """The file system can only rename files."""
    if not is_directory:
        rename_file(source, target)
        move_content(source, target)
        return
    if is_within(target, source):
        raise system_error("EINVAL")
    try:
        change_entry("mkdir", target)
    except FileExistsError:
        if list_directory(target):
            raise system_error("ENOTEMPTY") from None
    for name, status in list_directory(source).items():
        move_entry(f"{source}/{name}", f"{target}/{name}", status.is_directory)
    change_entry("rmdir", source)
    if is_within(disk.directory, source):
        disk.directory = target + disk.directory.removeprefix(source)


def rename(src: Any, dst: Any, *, src_dir_fd: None = None, dst_dir_fd: None = None) -> None:
    with Using(src, dst) as source:
        target = resolve(dst)
        if state.is_muted:
            return
        is_directory = get_status(source).is_directory
        if source != target:
            save_files(target)
            move_entry(source, target, is_directory)


def chdir(path: Any) -> None:
    with Using(path) as absolute:
        if not get_status(absolute).is_directory:
            raise system_error("ENOTDIR")
    disk.directory = absolute


def access(path: Any, mode: int, **options: object) -> bool:
    try:
        return stat_path(path).st_mode >> 6 & mode == mode
    except OSError:
        return False


def truncate(path: Any, length: int) -> None:
    descriptor = os.open(path, os.O_WRONLY)
    try:
        os.ftruncate(descriptor, length)
    finally:
        os.close(descriptor)


def keep_attributes(path: Any, *values: object, **options: object) -> None:
    """Files have no permissions or owner, and only the file system sets their time."""
    stat_path(path)


def readlink(path: Any, *, dir_fd: None = None) -> str:
    with Using(path) as absolute:
        get_status(absolute)
        raise system_error("EINVAL")


def get_terminal_size(descriptor: int = 1) -> os.terminal_size:
    if not device_of(descriptor).is_terminal:
        raise system_error("ENOTTY")
    return TERMINAL_SIZE


class Identity:
    cores: int | None = None
    parent_pid = 1


identity = Identity()


def count_cores() -> int:
    if identity.cores is None:
        identity.cores = call("cores")
    return identity.cores


os.stat = os.lstat = stat_path
os.fstat = stat_descriptor
os.DirEntry, os.scandir = DirEntry, ScandirIterator
os.listdir = lambda path=None: [entry.name for entry in ScandirIterator(path)]
os.remove = os.unlink = remove
os.rename = os.replace = rename
os.chmod = os.fchmod = os.chown = os.utime = keep_attributes
os.mkdir, os.rmdir, os.chdir, os.access, os.truncate, os.readlink = mkdir, rmdir, chdir, access, truncate, readlink
os.getcwd = lambda: disk.directory
os.getcwdb = lambda: disk.directory.encode()
os.get_terminal_size = get_terminal_size
os.cpu_count = os.process_cpu_count = count_cores
os.sched_getaffinity = lambda pid: set(range(count_cores()))
os.getpid = lambda: state.start["pid"]
os.getppid = lambda: identity.parent_pid
os.getlogin = lambda: os.environ["USER"]
os.uname = functools.partial(os.uname_result, ("Quorate", HOST_NAME, "", "", "wasm32"))
