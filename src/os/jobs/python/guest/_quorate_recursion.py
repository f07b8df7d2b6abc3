"""Lets a program recurse exactly as deep as on a laptop, although the runtime has frames below it."""

import sys

LIMIT_MAX = 2**30

get_real_limit, set_real_limit = sys.getrecursionlimit, sys.setrecursionlimit


def hide_current_frames() -> None:
    depth, frame = 0, sys._getframe(1)
    while frame is not None:
        depth, frame = depth + 1, frame.f_back
    set_real_limit(get_real_limit() + depth)
    sys.getrecursionlimit = lambda: get_real_limit() - depth
    sys.setrecursionlimit = lambda limit: set_real_limit(min(limit, LIMIT_MAX) + depth if limit > 0 else limit)
