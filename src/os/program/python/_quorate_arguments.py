"""Checks the arguments of the API inside the sandbox, so that an error has the line of the mistake."""

import dataclasses
import enum
import functools
import inspect
import math
import re
from collections.abc import Callable, Iterable
from datetime import timedelta
from typing import Any

from _quorate_errors import UsageError, quote
from _quorate_loop import DELAY_US_MAX, to_delay_us
from _quorate_port import Body, state

INTEGER_MAX = 2**53 - 1
INTEGER_MIN = -INTEGER_MAX
JSON_DEPTH_MAX = 64
RESERVED_FIELDS = ("type", "msg_id", "in_reply_to")
RESERVED_FIELD_SET = frozenset(RESERVED_FIELDS)
SECONDS_BY_UNIT = {"us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3_600}
DURATION_PATTERN = re.compile(r"(\d+(?:\.\d+)?) ?(us|ms|s|min|h)")
TOO_DEEP = f" contains itself, or is nested more than {JSON_DEPTH_MAX} levels deep"


def parse_seconds(text: str) -> float:
    match = DURATION_PATTERN.fullmatch(text)
    return float(match[1]) * SECONDS_BY_UNIT[match[2]] if match else math.nan


def convert_duration_us(duration: object) -> int:
    if isinstance(duration, str):
        seconds = parse_seconds(duration)
    elif isinstance(duration, timedelta):
        seconds = duration.total_seconds()
    else:
        raise UsageError(f'{quote(duration)} is not a duration. Give it a unit, as in "500ms", "2s" or ms(500)')
    if not 0 <= seconds * 1e6 <= DELAY_US_MAX:
        raise UsageError(f'{quote(duration)} is not a duration from 0 up to a year, such as "500ms" or "2s"')
    return to_delay_us(seconds)


convert_cached_duration_us = functools.lru_cache(100)(convert_duration_us)


def to_duration_us(duration: object) -> int:
    # Strings are mostly constants, while a timedelta is often random.
    return convert_cached_duration_us(duration) if type(duration) is str else convert_duration_us(duration)


def to_address(name: object) -> str:
    addresses = state.info["addresses"]
    if name in addresses:
        return name
    is_many = isinstance(name, (list, tuple, set))
    advice = "Send to one node at a time" if is_many else f"The nodes are {', '.join(addresses)}"
    raise UsageError(f"there is no node called {quote(name)}. {advice}")


def to_text(value: object, role: str) -> str:
    if isinstance(value, str) and value:
        return value
    raise UsageError(f"{role} must be a string that is not empty, but it is {quote(value)}")


def to_function(value: object, role: str) -> Callable[..., Any]:
    if callable(value):
        return value
    if inspect.iscoroutine(value):
        raise UsageError(f"{role} must be a function. Write {value.__name__} without the parentheses")
    raise UsageError(f"{role} must be a function, such as lambda: ..., but it is {quote(value)}")


def describe_unsendable(value: object) -> str:
    if inspect.isawaitable(value):
        return " has not been awaited. Did you forget await?"
    if dataclasses.is_dataclass(value):
        advice = ". Use dataclasses.asdict(...)"
    elif isinstance(value, enum.Enum):
        advice = ". Use its name or its value"
    else:
        advice = ". Use list(...)" if isinstance(value, Iterable) else ""
    return f" has the type {type(value).__name__}, which JSON cannot hold{advice}"


def find_problem(value: object, depth: int) -> str | None:
    """Finds what would fail or silently change on its way. Returns its path and the rest of a sentence."""
    if isinstance(value, (dict, list, tuple)):
        if depth == JSON_DEPTH_MAX:
            return TOO_DEEP
        is_dict = isinstance(value, dict)
        for key, item in value.items() if is_dict else enumerate(value):
            if is_dict and not isinstance(key, str):
                return f" has the key {quote(key)}, but the keys of JSON are strings. Use str(key), or a list of pairs"
            if type(item) is str or (type(item) is int and INTEGER_MIN <= item <= INTEGER_MAX):
                continue
            if problem := find_problem(item, depth + 1):
                return problem if problem is TOO_DEEP else f"[{quote(key)}]{problem}"
        return None
    if isinstance(value, int):
        return None if abs(value) <= INTEGER_MAX else " is 2**53 or more, so it would lose digits. Use a string"
    if isinstance(value, float):
        return None if math.isfinite(value) else f" is {value}, which JSON cannot hold"
    return None if value is None or isinstance(value, str) else describe_unsendable(value)


def require_json(value: object, role: str) -> None:
    if problem := find_problem(value, 0):
        raise UsageError(role + problem)


def is_flat_body(body: dict) -> bool:
    """Accepts the most common bodies in one pass. All others get the full check, which words the errors."""
    for key in body:
        if type(key) is not str or key in RESERVED_FIELD_SET:
            return False
        item = body[key]
        kind = type(item)
        if not (kind is str or kind is bool or item is None or (kind is int and INTEGER_MIN <= item <= INTEGER_MAX)):
            return False
    return True


def to_body(body: object, role: str) -> Body:
    if body is None:
        return {}
    if type(body) is dict and is_flat_body(body):
        return body
    if not isinstance(body, dict) and not inspect.isawaitable(body):
        raise UsageError(f'a {role} must be a dict, such as {{"value": 1}}, but it is {quote(body)}')
    require_json(body, role)
    for field in RESERVED_FIELDS:
        if field in body:
            raise UsageError(
                f'a {role} cannot have a field called "{field}", because Quorate sets it. Leave it out or rename it'
            )
    return body
