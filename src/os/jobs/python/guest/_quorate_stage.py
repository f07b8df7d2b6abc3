"""A mapper or reducer of `mapreduce`: an ordinary program whose whole standard input comes with its start."""

import os
import sys

from _quorate_calls import from_base64, state
from _quorate_descriptors import stderr, stdin

SHOWN_CHARACTERS_MAX = 200


def become_stage() -> None:
    stage = state.start["stage"]
    if stage["kind"] == "map":
        os.environ["mapreduce_map_input_file"] = stage["path"]
    stdin.received = from_base64(state.start.pop("stdin"))
    stdin.rest = memoryview(stdin.received)


def begin_last_words() -> None:
    """A mistake fails many tasks at once. The home holds back results until the exit, and so shows one traceback."""
    stderr.effect = "result"


def print_last_line() -> None:
    """Prints nothing if the program has read its input in a way that hides the position."""
    stream = sys.__stdin__
    try:
        unread = stream.read().encode(stream.encoding, stream.errors)
    except ValueError:
        return
    read = stdin.received[: len(stdin.received) - len(unread)]
    if sys.stdin is stream and read and (read.endswith(b"\n") or not unread):
        line = read[read.rfind(b"\n", 0, -1) + 1 :].decode(errors="replace")
        rest = "..." if len(line) > SHOWN_CHARACTERS_MAX else ""
        print(f"Last line read: {line[:SHOWN_CHARACTERS_MAX]!r}{rest}", file=sys.stderr)
