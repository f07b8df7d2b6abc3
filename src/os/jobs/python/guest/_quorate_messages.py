"""What a pool and its tasks send each other, as pickles."""

from enum import IntEnum
from typing import NamedTuple


class Outcome(IntEnum):
    """The first byte of each message from a task. A pickle follows."""

    RETURNED = 0
    RAISED = 1
    STARTED = 2
    BROKEN = 3
    """The task could not get as far as its calls."""


class Fork(NamedTuple):
    """With the start method fork, the main file needs no guard, and workers see its variables."""

    stdin: bytes
    variables: dict[str, bytes]


class Setup(NamedTuple):
    """What all tasks of a pool need. The pickles refer to the main file, which a task must import first."""

    sources: dict[str, bytes]
    import_names: dict[str, frozenset[str]]
    directory: str
    import_path: list[str]
    argv: list[str]
    environment: dict[str, str]
    cores: int | None
    parent_pid: int
    is_executor: bool
    initializer: bytes
    fork: Fork | None


class Assignment(NamedTuple):
    name: str
    number: int
    is_repeat: bool
    """This worker has already run its initializer, in an earlier task."""
    reports_start: bool
    calls: list[bytes]
