import { expect, test } from "vitest";
import { type CompletionContext, complete } from "./completion.ts";

const commands = [
	{ word: "save", options: [{ name: "layout", values: ["copies-2", "rs-6-3"] }] },
	...["sort", "cat", "cd", "wc", "words", "man"].map((word) => ({ word, options: [] })),
];
const lines = [
	"save budget.pdf 3MB",
	"echo a | sort >notes.txt",
	'echo b > "my diary"',
	`save "Ada's *.py"`,
	"save ./-x.py",
	"mkdir -p docs",
	"touch gone 😀a 😁b docs/old",
	"rm gone",
	"mv docs/old docs/new",
	"cp notes.txt docs",
	"mkdir work; cd work && cat > tidy.sh <<END\ntouch inside\nEND",
	"mv work zoo 2> errors; cp -r zoo yard",
].map((line) => ({ line, ok: true, phase: "answered" as const, typedIn: "/" }));
const context: CompletionContext = {
	commands,
	lines: [...lines, { line: "touch refused", ok: false, phase: "answered", typedIn: "/" }],
	directory: "/",
};

test.each([
	["sa", "save "],
	["cat notes.txt | so", "cat notes.txt | sort "],
	["cat notes.txt|so", "cat notes.txt|sort "],
	["ls; so", "ls; sort "],
	["ls&&so", "ls&&sort "],
	["ls || time so", "ls || time sort "],
	["for f in b", "for f in budget.pdf "],
	["for f in 1 2; do so", "for f in 1 2; do sort "],
	["x=$(so", "x=$(sort "],
	['echo "it is $(so', 'echo "it is $(sort '],
	["cat $(echo a) b", "cat $(echo a) budget.pdf "],
	["cat \\\nb", "cat \\\nbudget.pdf "],
	["cat <<END\nit's\nEND\nso", "cat <<END\nit's\nEND\nsort "],
	["sort <n", "sort <notes.txt "],
	["man wc 2>e", "man wc 2>errors "],
	["sh zoo/", "sh zoo/tidy.sh "],
	["sh yard/", "sh yard/tidy.sh "],
	["man wo", "man words "],
	["save b", "save budget.pdf "],
	["save x --l", "save x --layout "],
	["save x --layout r", "save x --layout rs-6-3 "],
	["echo c >>n", "echo c >>notes.txt "],
	["cat m", 'cat "my diary" '],
	["cat 'my d", 'cat "my diary" '],
	["python A", `python "Ada's *.py" `],
	["./-", "./-x.py "],
	["cd d", "cd docs/"],
	["cat docs/no", "cat docs/notes.txt "],
	["cat /docs/ne", "cat /docs/new "],
])("completes %s", (typed, text) => {
	expect(complete(context, typed)).toEqual({ text, choices: [] });
});

test.each([
	"fly",
	"cat g",
	"cat docs/o",
	"cat r",
	'echo "a | so',
	"echo do so",
	"cat # b",
	"cat w",
	"cat i",
	"cat <<END\nso",
])("finds nothing for %s", (typed) => {
	expect(complete(context, typed)).toEqual({ text: typed, choices: [] });
});

test("lists the choices, and completes as far as they agree", () => {
	expect(complete(context, "w")).toEqual({ text: "w", choices: ["wc", "words"] });
	expect(complete({ ...context, directory: "/docs" }, "cat ")).toEqual({
		text: "cat n",
		choices: ["new", "notes.txt"],
	});
	const emoji = [{ line: "touch 😀 😁", ok: true, phase: "answered" as const, typedIn: "/" }];
	expect(complete({ ...context, lines: emoji }, "cat ").text).toBe("cat ");
});
