"""Lets the import system find the program's own modules and packages."""

import contextlib
import io
import linecache
import posixpath
import sys
import tokenize
from importlib.machinery import BuiltinImporter, FrozenImporter, ModuleSpec, SourceFileLoader
from importlib.util import spec_from_file_location
from types import ModuleType

from _quorate_calls import state
from _quorate_descriptors import Using
from _quorate_disk import LIBRARY_PATH, disk, is_within, list_directory, read_file, resolve
from _quorate_open import muted

sources: dict[str, bytes] = {}
"""The own files that this process has loaded, by path."""
inherited_sources: dict[str, bytes] = {}
"""Those that a task's parent had loaded."""


def remember_source(path: str, source: bytes) -> None:
    """Tracebacks and warnings then quote the text that runs, and need no system call."""
    sources[path] = source
    try:
        encoding, _ = tokenize.detect_encoding(io.BytesIO(source).readline)
    except SyntaxError:
        encoding = "utf-8"
    lines = io.TextIOWrapper(io.BytesIO(source), encoding, "replace").readlines()
    if lines and not lines[-1].endswith("\n"):
        lines[-1] += "\n"
    linecache.cache[path] = (len(source), None, lines, path)


class OwnLoader(SourceFileLoader):
    def path_stats(self, path: str) -> dict[str, float]:
        raise OSError("there is no cache of compiled modules")

    def get_data(self, path: str) -> bytes:
        if path in inherited_sources:
            data = inherited_sources[path]
        else:
            with Using(path) as absolute:
                data = read_file(absolute)
        if path == self.path:
            remember_source(path, data)
        return data


class InheritedLoader(OwnLoader):
    def exec_module(self, module: ModuleType) -> None:
        with muted():
            super().exec_module(module)


def names_in(directory: str) -> frozenset[str]:
    if directory not in disk.import_names:
        entries = {}
        with contextlib.suppress(FileNotFoundError, NotADirectoryError):
            entries = list_directory(directory)
        disk.import_names[directory] = frozenset(name + "/" * each.is_directory for name, each in entries.items())
    return disk.import_names[directory]


def find_source(directory: str, name: str) -> str | None:
    names, stem = names_in(directory), posixpath.join(directory, name)
    if f"{name}/" in names and "__init__.py" in names_in(stem):
        return f"{stem}/__init__.py"
    return f"{stem}.py" if f"{name}.py" in names else None


class OwnFinder:
    """For one entry of sys.path, or of a package's path."""

    def __init__(self, entry: str) -> None:
        self.path = resolve(entry or ".")
        # runpy asks for a finder to tell a directory from a script.
        if is_within(self.path, LIBRARY_PATH) or self.path.endswith(".py"):
            raise ImportError("only the program's directories are supported", path=entry)

    def invalidate_caches(self) -> None:
        disk.import_names.clear()

    def find_spec(self, full_name: str, target: ModuleType | None = None) -> ModuleSpec | None:
        name = full_name.rpartition(".")[2]
        if (path := find_source(self.path, name)) is not None:
            loader = InheritedLoader if path in inherited_sources else OwnLoader
            return spec_from_file_location(full_name, path, loader=loader(full_name, path))
        if f"{name}/" not in names_in(self.path):
            return None
        namespace = ModuleSpec(full_name, None)
        namespace.submodule_search_locations = [posixpath.join(self.path, name)]
        return namespace

    def iter_modules(self, prefix: str) -> list[tuple[str, bool]]:
        """For pkgutil."""
        stems = sorted({name.removesuffix("/").removesuffix(".py") for name in names_in(self.path)} - {"__init__"})
        paths = {stem: find_source(self.path, stem) for stem in stems}
        return [(prefix + stem, path.endswith("/__init__.py")) for stem, path in paths.items() if path is not None]


def unload_shadowed_modules(directory: str) -> None:
    """An own random.py hides the library's, although the image has already imported that."""
    for entry in names_in(directory):
        name = entry.removesuffix("/").removesuffix(".py")
        if name == entry or name not in sys.modules or find_source(directory, name) is None:
            continue
        if name != "encodings" and BuiltinImporter.find_spec(name) is None and FrozenImporter.find_spec(name) is None:
            for loaded in [each for each in sys.modules if each.partition(".")[0] == name]:
                del sys.modules[loaded]


def main_directory() -> str:
    return posixpath.dirname(state.start["main"]["path"])


def set_up_imports() -> None:
    directory = main_directory()
    disk.import_names.setdefault(directory, frozenset(state.start["siblings"]))
    sys.path[:] = [directory, LIBRARY_PATH]
    sys.path_hooks.insert(0, OwnFinder)
    unload_shadowed_modules(directory)
