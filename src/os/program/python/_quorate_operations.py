"""Calls, sleeps and disk operations. Each begins at once, and it is an error to use or drop one without await."""

import asyncio
import sys
import weakref
from collections.abc import Generator
from contextvars import Context, copy_context
from typing import Any, NoReturn

from _quorate_errors import UsageError, format_stack
from _quorate_loop import loop
from _quorate_port import emit, next_id, state
from _quorate_unread import is_discarding, unawaited

pending: dict[int, weakref.ref[PendingOperation]] = {}
"""Weak, so that a dropped operation is noticed in the same step."""
awaited: set[PendingOperation] = set()
"""Keeps the waiting tasks alive until the result arrives."""


class PendingOperation(asyncio.Future):
    __slots__ = ("_kind", "_callee", "_place", "_step", "_is_awaited")

    def _mark_awaited(self) -> None:
        if self._is_awaited:
            return
        self._is_awaited = True
        if not self.done():
            awaited.add(self)

    def __await__(self) -> Generator[Any, None, Any]:
        self._mark_awaited()
        return super().__await__()

    def add_done_callback(self, callback: Any, *, context: Context | None = None) -> None:
        self._mark_awaited()
        super().add_done_callback(callback, context=copy_context() if context is None else context)

    def _get_blocking(self) -> bool:
        self._mark_awaited()
        return super()._asyncio_future_blocking

    # asyncio.isfuture reads this, and so do gather, ensure_future and create_task, even if they never wait.
    _asyncio_future_blocking = property(_get_blocking, asyncio.Future._asyncio_future_blocking.__set__)

    def _describe_mistake(self) -> str:
        owner = "node" if self._kind in ("call", "sleep") else "node.disk"
        return f"{owner}.{self._kind}(...) has not been awaited. Did you forget await?"

    def _refuse_use(self, *_: object) -> NoReturn:
        raise UsageError(self._describe_mistake())

    __getitem__ = __iter__ = __str__ = _refuse_use

    def __bool__(self) -> bool:
        return self._is_awaited or self._refuse_use()

    def __del__(self) -> None:
        # A program may begin several calls, and stop waiting for them once a majority has replied.
        is_spare_call = self._kind == "call" and (self._step != state.step_count or not is_discarding(sys._getframe()))
        if not (self._is_awaited or is_spare_call or self.cancelled()):
            unawaited.append((self._describe_mistake(), format_stack([self._place])))


def begin(kind: str, before_id: tuple = (), after_id: tuple = ()) -> PendingOperation:
    """Emits an effect whose result arrives in a later step. Only a method of the API may call this."""
    operation_id, operation, caller = next_id(), PendingOperation(loop=loop), sys._getframe(2)
    operation._kind, operation._step, operation._is_awaited = kind, state.step_count, False
    operation._callee = before_id[0] if kind == "call" else ""
    operation._place = (caller.f_code.co_filename, caller.f_lineno)
    pending[operation_id] = weakref.ref(operation)
    emit(kind, *before_id, operation_id, *after_id)
    return operation
