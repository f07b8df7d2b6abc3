"""Makes errors read as on a laptop. No traceback shows the runtime's frames."""

import linecache
import posixpath
import sys
import traceback
from collections.abc import Iterable
from posix import write
from types import FrameType, ModuleType
from typing import Any

from _quorate_calls import PORT, RUNTIME_FILE_NAME
from _quorate_imports import main_directory, sources
from _quorate_refusals import LIBRARY, PACKAGES, TIME_ZONES

STOP_FRAMES_MAX = 3

extract_frames = traceback.StackSummary._extract_from_extended_frame_gen
format_frame = traceback.StackSummary.format_frame_summary


def extract_visible_frames(frames: Iterable[tuple[FrameType, Any]], **options: Any) -> traceback.StackSummary:
    return extract_frames((each for each in frames if each[0].f_code.co_filename != RUNTIME_FILE_NAME), **options)


def format_frame_once(stack: traceback.StackSummary, frame: traceback.FrameSummary, **options: Any) -> str:
    """An endless recursion has a thousand equal frames, and formatting each would take seconds."""
    if frame.locals:
        return format_frame(stack, frame, **options)
    texts = vars(stack).setdefault("_frame_texts", {})
    key = (*frame, frame.end_lineno, frame.colno, frame.end_colno, *options.values())
    if key not in texts:
        texts[key] = format_frame(stack, frame, **options)
    return texts[key]


def shadowing_hint(name: str, error: Exception) -> str | None:
    """CPython gives this hint only if it has started the main file itself."""
    stem = posixpath.join(main_directory(), name)
    path = next((each for each in (f"{stem}.py", f"{stem}/__init__.py") if each in sources), None)
    if path is not None and name in sys.stdlib_module_names:
        return (
            f"(consider renaming {path!r} since it has the same name as the standard library module named "
            f"{name!r} and prevents importing that standard library module)"
        )
    if path is not None and "partially initialized module" in str(error):
        return f"(consider renaming {path!r} if it has the same name as a library you intended to import)"
    return None


def complete_error(error: BaseException) -> None:
    match error:
        case SyntaxError(msg=str(text), filename=str(path)) if text.startswith("Non-UTF-8") and path not in text:
            error.msg = text.replace(" on line ", f" in file {path} on line ")
        case SyntaxError(text=None, filename=str(path), lineno=int(line)) if path in sources:
            # After parsing, the compiler looks for the line in a real file.
            error.text = linecache.getline(path, line)
        case ModuleNotFoundError(name=str(name)) if name.partition(".")[0] not in sys.modules:
            error.add_note(LIBRARY if name.partition(".")[0] in sys.stdlib_module_names else PACKAGES)
        case KeyError() if type(error).__name__ == "ZoneInfoNotFoundError":
            error.args, error.__suppress_context__ = (TIME_ZONES,), True
        case AttributeError(obj=ModuleType(__name__=name), name=str(wanted)) if hint := shadowing_hint(name, error):
            error.args = (f"module {name!r} has no attribute {wanted!r} {hint}",)
        case ImportError(name=str(name), name_from=str(wanted)) if hint := shadowing_hint(name, error):
            error.msg = f"cannot import name {wanted!r} from {name!r} {hint}"


def print_error(error: BaseException) -> None:
    complete_error(error)
    try:
        sys.excepthook(type(error), error, error.__traceback__)
    except Exception as failure:
        print("Error in sys.excepthook:", file=sys.stderr)
        sys.__excepthook__(type(failure), failure, failure.__traceback__)
        print("\nOriginal exception was:", file=sys.stderr)
        sys.__excepthook__(type(error), error, error.__traceback__)


def describe_stop(_: str) -> None:
    """Writes the program's innermost calls after a limit has stopped it. It runs on top of the abandoned frames."""
    own_frames = (each for each in traceback.walk_stack(sys._getframe()) if each[0].f_code.co_filename in sources)
    stack = traceback.StackSummary.extract(own_frames, limit=STOP_FRAMES_MAX)
    stack.reverse()
    write(PORT, "".join(["Traceback (most recent call last):\n", *stack.format()]).encode())


traceback.StackSummary._extract_from_extended_frame_gen = staticmethod(extract_visible_frames)
traceback.StackSummary.format_frame_summary = format_frame_once
