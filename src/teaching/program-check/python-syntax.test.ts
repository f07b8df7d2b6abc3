import { expect, test } from "vitest";
import { findPythonSyntaxErrors } from "./python-syntax.ts";

const errorsIn = (source: string): readonly string[] =>
	findPythonSyntaxErrors({ path: "a.py", source }).map(({ line, message }) => `${line}: ${message}`);

// CPython 3.14 compiles each of these.
test.each([
	'x = t"a {b!r:>{w}} {c=}"',
	`x = f"{f"{d["a"]}"} {x:'>10} {y:#x} {{ {(lambda: 1)()} {x :=5}" rf'\\{a}\\''`,
	'x = f"""{a # c"\n}""" f"{a\n}" "a\\\nb"',
	"try: pass\nexcept A, B: pass\nelse: pass\nfinally: pass",
	"try: pass\nexcept* (A, B) as e: pass",
	"type X[T: int = str, *Ts, **P] = list[T]",
	"def f[T = int](a: T, /, b=1, *, c, **d) -> T: ...",
	"class A[T](B, metaclass=M): pass",
	"while (n := f(a=1)) > 0: x = 1",
	"if lambda a=1: a: pass",
	"with (\n a as b,\n c,\n): pass",
	'match x, y:\n case P(x=1) | [1, *_] if b: pass\n case {"a": b}: pass\n case "a" "b": pass',
	"match = case = type = 1",
	"def f():\n yield\n return (await x for x in y)",
	"def f():\n async def g():\n  await x\n async def h(): await x",
	"x = 1., .5j, 0XF, 1_0e-3, 1if a else 2, a[::2, ...]",
	"from . import a\nfrom ...b import *",
	"@a[0].b\nasync def f(): pass",
	"if a and \\\n b:\r\n\tc\r\n  # d\r\n\r\n\te\r\n\f\r\n名前 = 1",
])("valid Python has no error: %j", (source) => {
	expect(errorsIn(source)).toEqual([]);
});

test.each([
	["a\nif a\n  b", 2, 'a ":" is missing'],
	["async def f()\n  b", 1, 'a ":" is missing'],
	["if a = 1:\n  b", 1, 'Did you mean "=="'],
	["while (a = 1):\n  b", 1, 'Did you mean "=="'],
	["def f():\n  a\n   b", 3, "unexpected indent"],
	["def f():\n    a\n  b", 3, "matches no outer block"],
	["def f():\na", 2, "must be indented"],
	["if a:\n  b\n  else:\n  c", 3, '"else" continues no statement'],
	["if a: b\nelse if c: d", 2, 'write "elif"'],
	["a\nf(a, [b]\nc = 1", 2, '"(" is never closed'],
	["f(a]", 1, '"]" does not match "("'],
	["a)", 1, "closes no bracket"],
	['a = f"{b}\nc = ""', 1, "string is never closed"],
	['a = {"b": 1\n  "c": 2}', 2, "a comma or an operator"],
	["node.sleep(100ms)", 1, "a comma or an operator"],
	["a && b", 1, 'Python has no "&&"'],
	["a = “b”", 1, 'Python has no "“"'],
	["a++", 1, 'a value is missing after "+"'],
	["// a", 1, 'unexpected "//"'],
	["async def f():\n def g():\n  await a", 3, "async def"],
])("%j has an error on line %i", (source, line, message) => {
	const [error] = errorsIn(source);
	expect(error).toContain(`${line}: syntax error: `);
	expect(error).toContain(message);
});

test("f-strings that are nested without end do not overflow the stack", () => {
	expect(errorsIn('f"{'.repeat(50_000))).toEqual(["1: syntax error: this string is never closed"]);
});
