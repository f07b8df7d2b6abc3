"""Lets a program recurse as deep as on a laptop, although the runtime has frames below it, and C has a small stack."""

import functools
import sys
from collections import OrderedDict
from collections.abc import Callable
from typing import Any

LIMIT_MAX = 2**30
PLAIN_KEY_TYPES = (int, str)

get_real_limit, set_real_limit = sys.getrecursionlimit, sys.setrecursionlimit
hidden_frames = 0
missing = object()


def hide_frames(count: int) -> None:
    global hidden_frames
    set_real_limit(get_real_limit() + count)
    hidden_frames += count


def hide_current_frames() -> None:
    frame = sys._getframe(1)
    while frame is not None:
        hide_frames(1)
        frame = frame.f_back


def set_limit(limit: int, /) -> None:
    set_real_limit(min(limit, LIMIT_MAX) + hidden_frames if limit > 0 else limit)


def wrap_with_cache(
    function: Callable[..., Any], size_max: int | None, is_typed: bool, info: Any
) -> Callable[..., Any]:
    """For functools.cache. Recursion through the C version exhausts the stack after about 100 calls."""
    cache: OrderedDict[object, object] = OrderedDict()
    hits = misses = 0

    def wrapper(*args: object, **options: object) -> object:
        global hidden_frames
        nonlocal hits, misses
        if options or is_typed:
            key = functools._make_key(args, options, is_typed)
        else:
            key = args[0] if len(args) == 1 and type(args[0]) in PLAIN_KEY_TYPES else args
        if size_max != 0 and (result := cache.get(key, missing)) is not missing:
            hits += 1
            if size_max is not None:
                cache.move_to_end(key)
            return result
        misses += 1
        # As hide_frames, which would need a frame itself.
        set_real_limit(get_real_limit() + 1)
        hidden_frames += 1
        try:
            result = function(*args, **options)
        finally:
            try:
                set_real_limit(get_real_limit() - 1)
                hidden_frames -= 1
            except RecursionError:
                pass  # The limit cannot be lowered to the current depth.
        if size_max != 0:
            cache[key] = result
            if size_max is not None and len(cache) > size_max:
                cache.popitem(last=False)
        return result

    def cache_clear() -> None:
        nonlocal hits, misses
        cache.clear()
        hits = misses = 0

    wrapper.cache_info = lambda: info(hits, misses, size_max, len(cache))
    wrapper.cache_clear = cache_clear
    return wrapper


sys.getrecursionlimit = lambda: get_real_limit() - hidden_frames
sys.setrecursionlimit = set_limit
functools._lru_cache_wrapper = wrap_with_cache
