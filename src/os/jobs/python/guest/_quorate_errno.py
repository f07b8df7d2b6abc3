"""Gives errors the numbers and texts that they have on Linux. The interpreter was built with those of WASI."""

import errno
import gc
import os

LINUX_ERRORS = {
    "EPERM": (1, "Operation not permitted"),
    "ENOENT": (2, "No such file or directory"),
    "EIO": (5, "Input/output error"),
    "EBADF": (9, "Bad file descriptor"),
    "EAGAIN": (11, "Resource temporarily unavailable"),
    "ENOMEM": (12, "Cannot allocate memory"),
    "EACCES": (13, "Permission denied"),
    "EBUSY": (16, "Device or resource busy"),
    "EEXIST": (17, "File exists"),
    "ENOTDIR": (20, "Not a directory"),
    "EISDIR": (21, "Is a directory"),
    "EINVAL": (22, "Invalid argument"),
    "ENOTTY": (25, "Inappropriate ioctl for device"),
    "ENOSPC": (28, "No space left on device"),
    "ESPIPE": (29, "Illegal seek"),
    "EROFS": (30, "Read-only file system"),
    "EPIPE": (32, "Broken pipe"),
    "ENAMETOOLONG": (36, "File name too long"),
    "ENOTEMPTY": (39, "Directory not empty"),
}
OTHERS_OFFSET = 200
"""Keeps the remaining numbers apart from those above."""


def find_error_classes() -> dict[int, type[OSError]]:
    """The interpreter's private table, from which OSError(number, text) chooses its subclass."""
    gc.unfreeze()
    return next(each for each in gc.get_referrers(FileNotFoundError) if type(each) is dict and errno.ENOENT in each)


def renumber_errors() -> None:
    classes = find_error_classes()
    old_numbers = {name: number for name, number in vars(errno).items() if name.startswith("E")}
    new_numbers = {number: number + OTHERS_OFFSET for number in old_numbers.values()}
    new_numbers |= {old_numbers[name]: number for name, (number, _) in LINUX_ERRORS.items()}
    texts = {new: os.strerror(old) for old, new in new_numbers.items()} | dict(LINUX_ERRORS.values())
    vars(errno).update({name: new_numbers[number] for name, number in old_numbers.items()})
    for table in (classes, errno.errorcode):
        entries = {new_numbers[number]: value for number, value in table.items()}
        table.clear()
        table.update(entries)
    os.strerror = lambda number: texts.get(number, f"Unknown error {number}")


def system_error(name: str, message: str | None = None) -> OSError:
    # The interpreter takes 27, Linux's EFBIG, for EINTR, and would repeat the write forever.
    number = errno.ENOSPC if name == "EFBIG" else getattr(errno, name)
    return OSError(number, message or os.strerror(number))


renumber_errors()
