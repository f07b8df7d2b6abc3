"""The API that resources/programs/quorate.pyi describes. Its semantics are those of ../guest/api."""

import asyncio
import dataclasses
import functools
import random
from collections.abc import Awaitable, Callable
from datetime import timedelta
from types import CoroutineType
from typing import Any

import _quorate_shown
from _quorate_arguments import INTEGER_MAX, require_json, to_address, to_body, to_duration_us, to_function, to_text
from _quorate_errors import UsageError, quote, report
from _quorate_handlers import AWAITABLE, Handler, Message, Refusal, add_handler
from _quorate_loop import Timer, loop
from _quorate_operations import PendingOperation, awaited, begin, pending
from _quorate_port import Body, emit, from_json, log, state, to_json

__all__ = ["Body", "Disk", "Duration", "Judge", "Message", "Node", "Result", "Timer", "ms"]

type Duration = str | timedelta

_TYPE_ROLE = "the type of a message"
_KEY_ROLE = "a key on the disk"


def ms(count: float) -> timedelta:
    return timedelta(milliseconds=count)


@dataclasses.dataclass(slots=True)
class Result:
    ok: bool
    body: Body | None = None
    error: str | None = None
    code: int | None = None
    text: str | None = None

    def __bool__(self) -> bool:
        raise UsageError("the result of a call is neither true nor false. Test result.ok")


def _deliver_result(operation_id: int, value: Any = None) -> None:
    operation = pending.pop(operation_id)()
    awaited.discard(operation)
    if operation is None or operation.done():
        return
    if operation._kind == "call":
        value = Result(True, value["body"]) if value["ok"] else Result(**value)
    elif operation._kind == "get" and value is not None:
        value = from_json(value)
    operation.set_result(value)


async def _finish_action(result: Awaitable[object], action: Callable[[], object]) -> None:
    try:
        await result
    except Exception as error:
        report(error, action)


def _run_action(action: Callable[[], object]) -> None:
    result = action()
    if isinstance(result, (CoroutineType, PendingOperation)):
        asyncio.Task(_finish_action(result, action), loop=loop, eager_start=True)


def _start_timer(kind: str, duration: Duration, action: Callable[[], object]) -> Timer:
    function = to_function(action, f"the second argument of node.{kind}")
    return Timer(_run_action, (function,), loop)._start(kind, to_duration_us(duration))


class Disk:
    def get(self, key: str) -> Awaitable[Any]:
        return begin("get", after_id=(to_text(key, _KEY_ROLE),))

    def put(self, key: str, value: object) -> Awaitable[None]:
        require_json(value, "value")
        return begin("put", after_id=(to_text(key, _KEY_ROLE), to_json(value)))

    def remove(self, key: str) -> Awaitable[None]:
        return begin("remove", after_id=(to_text(key, _KEY_ROLE),))

    def keys(self) -> Awaitable[list[str]]:
        return begin("keys")

    def sync(self) -> Awaitable[None]:
        return begin("sync")


class Judge:
    def fail(self, explanation: str) -> None:
        self._decide("judgeFail", str(explanation))

    def pass_(self) -> None:
        self._decide("judgePass")

    def _decide(self, *effect: str) -> None:
        if not state.info["isJudge"]:
            raise UsageError("node.judge works only in a program that the lab marks with judge: true")
        emit(*effect)


class Node:
    def __init__(self) -> None:
        if state.mode != "api":
            raise UsageError("Quorate creates the node, and passes it to your function: def main(node):")
        self.id: str = state.info["id"]
        self.nodes: list[str] = state.info["nodes"]
        self.peers: list[str] = [name for name in self.nodes if name != self.id]
        self.config: Body = state.info["config"]
        self.disk = Disk()
        self.judge = Judge()

    def on(self, type: str, handler: Handler | None = None) -> Handler:
        add = functools.partial(add_handler, to_text(type, _TYPE_ROLE))
        return add if handler is None else add(handler)

    def send(self, to: str, type: str, body: Body | None = None) -> None:
        emit("send", to_address(to), to_text(type, _TYPE_ROLE), to_body(body, "body"))

    def call(self, to: str, type: str, body: Body | None = None, timeout: Duration = "1s") -> Awaitable[Result]:
        request = (to_address(to), to_text(type, _TYPE_ROLE), to_body(body, "body"))
        return begin("call", before_id=request, after_id=(to_duration_us(timeout),))

    def error(self, code: int, text: str = "") -> Exception:
        return Refusal(code, text)

    def spawn[Value](self, coroutine: Awaitable[Value]) -> asyncio.Task[Value]:
        if not isinstance(coroutine, AWAITABLE):
            raise UsageError(f"node.spawn takes a call of an async function, such as work(), not {quote(coroutine)}")
        return loop.create_task(coroutine, eager_start=True)

    def sleep(self, duration: Duration) -> Awaitable[None]:
        return begin("sleep", after_id=(to_duration_us(duration),))

    def after(self, delay: Duration, action: Callable[[], object]) -> Timer:
        return _start_timer("after", delay, action)

    def every(self, period: Duration, action: Callable[[], object]) -> Timer:
        return _start_timer("every", period, action)

    def now_ms(self) -> float:
        return state.wall_us / 1_000

    def uptime_ms(self) -> float:
        return state.mono_us / 1_000

    def random(self) -> float:
        return random.random()

    def log(self, *values: object) -> None:
        log("info", " ".join(map(str, values)))

    def measure(self, name: str, value: int) -> None:
        if not isinstance(value, (int, float)) or not abs(value) <= INTEGER_MAX or value % 1:
            advice = ". Round it, or use a smaller unit" if isinstance(value, float) else ""
            raise UsageError(f"a measured value must be a whole number below 2**53, but it is {quote(value)}{advice}")
        emit("measure", to_text(name, "the name of a measure"), int(value))

    def show(self, state: Callable[[], object]) -> None:
        _quorate_shown.describe_state = to_function(state, "the argument of node.show")
