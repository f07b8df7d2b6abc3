"""Passes messages to the program's handlers, and turns their results into replies."""

import asyncio
import dataclasses
import inspect
from collections.abc import Callable
from types import CoroutineType
from typing import Any

from _quorate_arguments import INTEGER_MAX, to_body, to_function
from _quorate_errors import UsageError, quote, report
from _quorate_loop import loop
from _quorate_port import Body, emit, log

AWAITABLE = (CoroutineType, asyncio.Future)

type Handler = Callable[..., Any]


@dataclasses.dataclass(slots=True)
class Message:
    sender: str
    type: str
    id: int | None


class Refusal(Exception):
    """The result of node.error."""

    def __init__(self, code: int, text: str) -> None:
        if not isinstance(code, int) or abs(code) > INTEGER_MAX:
            example = '(20, "no such key")'
            raise UsageError(f"node.error takes a whole number and a string, such as {example}, but got {quote(code)}")
        super().__init__(text)
        self.code = int(code)


handlers: dict[str, tuple[Handler, int]] = {}
"""With the number of arguments that each takes."""
waiting: list[tuple[str, str, int | None, Body]] | None = []
"""Messages without a handler, while main is still running; None afterwards."""
running: dict[asyncio.Task, Message] = {}
"""The handlers that wait, oldest first. Without this, Python would free one that nothing can wake."""


def count_arguments(handler: Handler) -> int:
    # inspect.signature would make each start noticeably slower.
    if inspect.isfunction(handler) and not handler.__defaults__ and not handler.__code__.co_flags & inspect.CO_VARARGS:
        return handler.__code__.co_argcount
    parameters = inspect.signature(handler).parameters.values()
    if any(each.kind is each.VAR_POSITIONAL for each in parameters):
        return 2
    # Other defaults bind a variable, as in `lambda body, peer=peer: ...`.
    return sum(
        each.kind <= each.POSITIONAL_OR_KEYWORD and (each.default is each.empty or each.name in ("body", "message"))
        for each in parameters
    )


def add_handler(message_type: str, handler: Handler) -> Handler:
    role = f'the handler for "{message_type}"'
    if message_type in handlers:
        raise UsageError(f'there is already a handler for "{message_type}". Each type has one handler')
    count = count_arguments(to_function(handler, role))
    if count > 2:
        raise UsageError(f"{role} must take (body) or (body, message), but it has {count} parameters")
    handlers[message_type] = (handler, count)
    # main may never return, so deliver as soon as it pauses.
    if waiting:
        loop.call_soon(redeliver, False)
    return handler


def redeliver(is_started: bool) -> None:
    global waiting
    if waiting is None:
        return
    messages, waiting = waiting, None if is_started else []
    for message in messages:
        receive(*message)


def refuse(error: BaseException, handler: Handler, message: Message) -> None:
    if not isinstance(error, Refusal):
        report(error, handler, message.sender, message.type)
    elif message.id is None:
        log("warn", f"refused {message.type} from {message.sender}, which expects no reply: {error}")
    else:
        emit("reply", message.sender, "error", {"code": error.code, "text": str(error)}, message.id)


def reply(result: object, message: Message) -> None:
    if isinstance(result, Refusal):
        raise UsageError("the handler returned node.error(...). Write raise instead of return")
    if message.id is not None:
        emit("reply", message.sender, f"{message.type}_ok", to_body(result, "reply"), message.id)


async def reply_later(result: Any, handler: Handler, message: Message) -> None:
    try:
        while isinstance(result, AWAITABLE):
            result = await result
        reply(result, message)
    except (Exception, asyncio.CancelledError) as error:
        refuse(error, handler, message)
    finally:
        running.pop(asyncio.current_task(loop), None)


def report_missing_handler(sender: str, message_type: str) -> None:
    text = f'there is no handler for "{message_type}". Add one with @node.on("{message_type}")'
    if handlers:
        text += ". There are handlers for " + ", ".join(f'"{name}"' for name in handlers)
    report(UsageError(text), None, sender, message_type)


def receive(sender: str, message_type: str, message_id: int | None, body: Body) -> None:
    if message_type not in handlers:
        if waiting is None:
            report_missing_handler(sender, message_type)
        else:
            waiting.append((sender, message_type, message_id, body))
        return
    handler, count = handlers[message_type]
    message = Message(sender, message_type, message_id)
    try:
        result = handler(body) if count == 1 else handler(body, message) if count == 2 else handler()
        if isinstance(result, AWAITABLE):
            task = asyncio.Task(reply_later(result, handler, message), loop=loop, eager_start=True)
            if not task.done():
                running[task] = message
        else:
            reply(result, message)
    except Exception as error:
        refuse(error, handler, message)
