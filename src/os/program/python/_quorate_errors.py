"""Reports the errors that a program does not catch. The service stops the node at the first one."""

import dis
import linecache
import re
import reprlib
import sys
import traceback
from _suggestions import _generate_suggestions
from collections.abc import Callable, Iterable
from types import CodeType, FrameType
from typing import Any

from _quorate_imports import compiled
from _quorate_port import emit

FRAMES_MAX = 20

type Place = tuple[str, int]

quote: Callable[[object], str] = reprlib.Repr(maxstring=80, maxother=80).repr


class UsageError(Exception):
    """A mistake in the use of the API. Its message is shown without an error name."""


class SandboxRefusal(UsageError, OSError):
    """A request that a real computer would grant. `obstacle` is a SandboxObstacle."""

    def __init__(self, text: str, obstacle: str) -> None:
        super().__init__(text)
        self.obstacle = obstacle


def own_places(frames: Iterable[tuple[FrameType, int]]) -> list[Place]:
    return [(frame.f_code.co_filename, line) for frame, line in frames if frame.f_code.co_filename in compiled]


def current_places() -> list[Place]:
    """The program's lines on the stack, innermost first."""
    return own_places(traceback.walk_stack(sys._getframe()))


def find_caller() -> list[Place]:
    """The first of current_places, if any, at a fraction of the cost."""
    frame = sys._getframe(2)
    while frame is not None and frame.f_code.co_filename not in compiled:
        frame = frame.f_back
    return [] if frame is None else [(frame.f_code.co_filename, frame.f_lineno)]


def locate_function(function: Any) -> list[Place]:
    code = getattr(function, "__code__", None)
    return [(code.co_filename, code.co_firstlineno)] if code is not None and code.co_filename in compiled else []


def locate_return(function: Any) -> list[Place]:
    """The line at which the function returned a value, if only one line can have."""
    if not locate_function(function):
        return []
    code = function.__code__
    lines = {each.positions.lineno for each in dis.get_instructions(code) if each.opname == "RETURN_VALUE"}
    returns = [line for line in lines if re.search(r"\breturn\b", linecache.getline(code.co_filename, line or 0))]
    return [(code.co_filename, returns[0])] if len(returns) == 1 else []


def format_stack(places: list[Place]) -> str:
    return "\n".join(f"    at {path}:{line}" for path, line in list(dict.fromkeys(places))[:FRAMES_MAX])


def find_outer_names(outer: CodeType, inner: CodeType) -> list[str]:
    """The variables of the functions from `outer` down to `inner`."""
    for child in outer.co_consts:
        if isinstance(child, CodeType) and ((names := find_outer_names(child, inner)) or child is inner):
            return [child.co_name, *child.co_varnames, *child.co_cellvars, *names]
    return []


def suggest_name(error: NameError | AttributeError) -> str:
    """Python itself overlooks the variables of outer functions, and swapped letters in a short name."""
    if isinstance(error, AttributeError):
        names = [name for name in object.__dir__(error.obj) if str(name)[:1] != "_"]
    else:
        frame, _ = list(traceback.walk_tb(error.__traceback__))[-1]
        module = compiled.get(frame.f_code.co_filename, frame.f_code)
        names = [*find_outer_names(module, frame.f_code), *frame.f_globals, *frame.f_builtins]
    names = [name for name in names if type(name) is str and name != error.name]
    swapped = (name for name in names if len(name) == len(error.name) and sorted(name) == sorted(error.name))
    suggestion = next(swapped, None) or _generate_suggestions(names, error.name)
    return f"Did you mean: '{suggestion}'?" if suggestion else ""


def find_hint(error: BaseException, line: str) -> str:
    text = str(error)
    match error:
        case UnboundLocalError() if name := re.search(r"'(\w+)'", text):
            return f"If {name[1]} belongs to an outer function, begin this function with: nonlocal {name[1]}"
        case ModuleNotFoundError(name=str(name)) if name.lstrip("_").partition(".")[0] in sys.stdlib_module_names:
            return "The sandbox lacks this part of the standard library"
        case ModuleNotFoundError():
            return "A program can import the standard library and .py files in its own folder, but no packages from pip"
        case AttributeError(obj=dict(fields), name=name) if name in fields:
            return f'Write ["{name}"] to read a field of a dict'
        case TypeError() | AttributeError() if re.search(r"_asyncio\.Future|PendingOperation|'coroutine'", text):
            return "Did you forget await?"
        case TypeError() if "can't be awaited" in text:
            return "Use await only for node.call, node.sleep, node.disk and async functions"
        case TypeError() | AttributeError() if "'NoneType'" in text and re.search(r"\.body\b", line):
            return "A call that failed has no body, so test result.ok first"
        case TypeError() if "'Result' object" in text:
            return "The reply is in result.body, if result.ok is True"
    return ""


def add_sentence(text: str, sentence: str) -> str:
    return f"{text}{'' if text.endswith(('.', '?')) else '.'} {sentence}" if sentence else text


def describe(error: BaseException, line: str) -> str:
    if isinstance(error, UsageError):
        return str(error)
    if isinstance(error, SystemExit):
        return f"the program called exit({error}), but a node must keep running"
    # This includes Python's own "Did you mean". A syntax error begins with lines that quote the source.
    lines = traceback.TracebackException.from_exception(error, lookup_lines=False).format_exception_only()
    text = "".join(list(lines)[-1:] if isinstance(error, SyntaxError) else lines).strip()
    hint = find_hint(error, line)
    if type(error) in (NameError, AttributeError) and error.name and not hint and not text.endswith("?"):
        hint = suggest_name(error)
    return add_sentence(text, hint)


def first_of_group(error: BaseException) -> BaseException:
    return first_of_group(error.exceptions[0]) if isinstance(error, BaseExceptionGroup) else error


def explain(error: BaseException, fallback: list[Place]) -> tuple[str, str]:
    """The message and the stack. `fallback` locates an error that passed through no line of the program."""
    group_places = own_places(traceback.walk_tb(error.__traceback__))
    error = first_of_group(error)
    places = (own_places(traceback.walk_tb(error.__traceback__)) or group_places)[::-1]
    if isinstance(error, SyntaxError) and error.filename in compiled:
        places.insert(0, (error.filename, error.lineno or 1))
    places = places or fallback
    return describe(error, linecache.getline(*places[0]) if places else ""), format_stack(places)


def find_obstacle(error: BaseException) -> str | None:
    error = first_of_group(error)
    if isinstance(error, ModuleNotFoundError):
        return "packages"
    return error.obstacle if isinstance(error, SandboxRefusal) else None


def report(error: BaseException, function: Any = None, sender: str = "", message_type: str = "") -> None:
    """`function` is the program's function that failed."""
    # A mistake in a reply is found when the handler has returned.
    fallback = (locate_return(function) if isinstance(error, UsageError) else []) or locate_function(function)
    emit("failed", *explain(error, fallback), sender, message_type, find_obstacle(error))
