// Also runs under Wine.
/** Similar answers among Python programs, in a class that also writes JavaScript. */
import { afterAll, expect, test } from "vitest";
import { makeAssignment } from "../../../../src/main/teaching/assignment/new-assignment.ts";
import { readLessonText } from "../../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { MarkedHandIn } from "../../../../src/teaching/assignment/marked-hand-in.ts";
import { deriveClassResults } from "../../../../src/teaching/marking/class-results.ts";
import { collectAnswers } from "../../../../src/teaching/marking/similarity/class-answers.ts";
import { compareAnswers } from "../../../../src/teaching/marking/similarity/compare-answers.ts";
import { createProgramReader } from "../../../../src/teaching/marking/similarity/program-features.ts";
import { trustingTester } from "../../../support/teaching/assignment.ts";
import { counterCode, twoLanguageFiles, writeExercise } from "../../../support/teaching/exercise.ts";
import { TempFolder } from "../../../support/temp-folder.ts";

const starter = `from quorate import Node

def main(node: Node):
    seen = {name: [] for name in sorted(node.peers) if name != node.id}

    @node.on("next")
    async def answer(body):
        for name, values in seen.items():
            values.append(max(values, default=0) + len(body))
        return {"value": sum(len(values) for values in seen.values())}

    node.show(lambda: {"seen": [list(values) for values in seen.values()]})
`;

const original = `import asyncio
from quorate import Node

class Block:
    def __init__(self, first):
        self.upcoming = first
        self.limit = first

    def take(self):
        self.upcoming += 1
        return self.upcoming

def main(node: Node):
    block = None
    lock = asyncio.Lock()

    async def reserve(size=100):
        stored = await node.disk.get("limit") or 0
        await node.disk.put("limit", stored + size)
        await node.disk.sync()
        return stored, stored + size

    @node.on("next")
    async def answer(body):
        nonlocal block
        async with lock:
            if block is None or block.upcoming >= block.limit:
                low, high = await reserve(size=50)
                block = Block(low)
                block.limit = high
            for attempt, wait in enumerate([0, 1]):
                if (pause := wait * attempt) > 1:
                    await asyncio.sleep(pause)
            return {"value": block.take()}
`;

const independent = `def main(node):
    state = {"epoch": None, "count": 0}

    async def begin():
        keys = await node.disk.keys()
        epoch = len(keys) + 1
        await node.disk.put(f"epoch-{epoch}", True)
        await node.disk.sync()
        state["epoch"] = epoch

    node.spawn(begin())

    @node.on("next")
    async def handle(body):
        while state["epoch"] is None:
            await node.sleep("5ms")
        state["count"] += 1
        return {"value": state["epoch"] * 1_000_000 + state["count"]}
`;

const ownNames =
	/\b(Block|block|upcoming|limit|take|first|lock|reserve|size|stored|answer|low|high|attempt|wait|pause)\b/g;
/** Other names, constants, quotes and indentation, with comments, types, log lines and unused code. */
const disguised = original
	.replace("    lock =", '    """My own work."""\n    unused = [1, 2, 3]\n    lock: asyncio.Lock =')
	.replace("        await node.disk.sync()", '        print("syncing", 7)  # to disk\n        await node.disk.sync()')
	.replace("def main", "import math\n\ndef helper(number):\n    return number * 2\n\ndef main")
	.replaceAll(ownNames, (name) => `my_${[...name].reverse().join("")}`)
	.replace("50", "64")
	.replaceAll('"next"', "'next'")
	.replaceAll("    ", "\t");

const folder = new TempFolder();
afterAll(() => folder.remove());
const text = readLessonText(writeExercise(folder.path, { ...twoLanguageFiles, "counter.py": starter }));
const key = await makeAssignment(
	{ title: "Numbers", seeds: 1, points: {}, lessons: [{ text, isOpen: false, questions: [] }] },
	trustingTester,
);

function toHandIn(answer: string, index: number): MarkedHandIn {
	const language = answer.includes("def main") && ({ language: "python" } as const);
	const place = { lesson: "rising", question: "counter", kind: "program", run: null, branch: 0, atUs: 0 } as const;
	const mark = { asked: "", expected: "", criteria: [], state: "toMark", points: null, pointsMax: 2 } as const;
	return {
		file: "",
		hash: `${index}`.repeat(64),
		platformId: null,
		student: { name: `S${index}`, number: "" },
		assignment: key.assignment.id,
		work: `${index}`.repeat(16),
		isMarked: true,
		flags: [],
		questions: [{ ...place, ...mark, answer, ...language }],
	};
}

function pairsOf(answers: readonly string[]): readonly string[] {
	const results = answers.map(toHandIn);
	const files = results.map(({ hash }, index) => ({
		file: `${index}.quorate`,
		source: { stored: "", entries: [] },
		uploader: null,
		content: { kind: "handIn" as const, hash },
	}));
	const classResults = deriveClassResults({ files, results, roster: null, marks: [], decisions: [] });
	const { pairs } = compareAnswers(collectAnswers(classResults, key));
	return pairs.map(({ left, right }) => [left.students, right.students].sort().join(" & "));
}

const read = createProgramReader({ path: "counter.py", starter });
const keysOf = (source: string): readonly string[] => read(source).map((feature) => feature.key);

test("a disguise changes no feature", () => {
	expect(keysOf(original).length).toBeGreaterThan(60);
	expect(keysOf(disguised)).toEqual(keysOf(original));
});

test("a disguised copy is found, and an independent solution is not", () => {
	expect(pairsOf([original, counterCode.solution, independent, disguised, counterCode.forgetful])).toEqual(["S0 & S3"]);
	expect(pairsOf([original, independent])).toEqual([]);
});

test("the Python starter code does not count", () => {
	const barelyChanged = `${starter}    node.log(node.id)\n`;
	expect(keysOf(barelyChanged).length).toBeGreaterThan(40);
	expect(pairsOf([barelyChanged, barelyChanged, independent])).toEqual([]);
});

test.each([
	["a syntax error", original.replace("def take(self):", "def take(self")],
	["deep nesting", `x = ${"(".repeat(10_000)}1${")".repeat(10_000)}\nuse(x)`],
	["a long list", `use([${"a,".repeat(11_000)}])`],
])("code with %s has features", (_, source) => {
	expect(keysOf(source).length).toBeGreaterThan(0);
});
