import { describe, expect, test } from "vitest";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { HistoryEntry } from "./model.ts";
import { hasFailed, outputOf, readTranscript, rowsMax, splitAtPrompt, type TranscriptContext } from "./transcript.ts";

const second = 1_000_000;
const plan = { nodes: [{ services: [{ service: "shell", config: { lines: ["open a"] } }] }] } as unknown as Plan;

/** Unless they say otherwise, the lines are typed at 1 s, 2 s and so on, and are answered at once. */
function read(entries: readonly Partial<HistoryEntry>[], context: Partial<TranscriptContext> = {}) {
	const history = entries.map((entry, index) => ({
		...{ key: String(index + 1), line: "ls", output: "", ok: true, span: 1, durationUs: 0, eventIndex: index },
		atUs: (index + 1) * second,
		...entry,
	}));
	const laptop = { node: 0, name: "laptop", history, commands: [], isUnix: true };
	return readTranscript(laptop, { plan, runningSinceUs: 0, askTimesUs: [], ...context });
}

const rowTexts = ({ rows }: ReturnType<typeof read>): readonly string[] =>
	rows.map((row) => (row.kind === "line" ? row.line.line : `${row.lines.length} folded`));

describe("the lab's script", () => {
	const script = (count: number) => Array.from({ length: count }, () => ({ line: "open a" }));

	test("is shown in full until the user types, and then takes one row however long it runs", () => {
		const transcript = read([...script(2), { line: "help" }, ...script(5 * rowsMax)], { askTimesUs: [3 * second] });
		expect(rowTexts(transcript)).toEqual(["open a", "open a", "help", `${5 * rowsMax} folded`]);
		expect(transcript.recallable).toEqual(["help"]);
	});

	test("does not include the same line from the user, even if the two overlap", () => {
		const slow = { line: "open a", atUs: 9 * second, durationUs: 8 * second };
		const { lines } = read([slow, ...script(3)], { askTimesUs: [2 * second] });
		expect(lines.map(({ isScripted }) => isScripted)).toEqual([true, false, true, true]);
	});
});

describe("a crash of the laptop", () => {
	const waiting = [
		{ output: null, directory: "/docs" },
		{ output: null, state: "queued" as const },
	];

	test("ends the waiting of its lines, also after the restart", () => {
		expect(read(waiting)).toMatchObject({ isBusy: true, lines: [{ phase: "running" }, { phase: "queued" }] });
		for (const runningSinceUs of [Number.POSITIVE_INFINITY, 5 * second])
			expect(read(waiting, { runningSinceUs })).toMatchObject({
				isBusy: false,
				directory: "/",
				lines: [{ phase: "lost" }, { phase: "lost" }],
			});
	});

	test("leaves the newest line last, although an old shell reuses its keys", () => {
		const entries = [{ line: "new", atUs: 9 * second }, { line: "old" }];
		expect(rowTexts(read(entries, { runningSinceUs: 5 * second }))).toEqual(["old", "new"]);
	});
});

test("cd is shown in the directory that it leaves, and a background result changes no directory", () => {
	const { lines, directory } = read([
		{ line: "cd docs", directory: "/docs" },
		{ line: "primes 9 &", isResult: true, directory: "/" },
		{ line: "ls", directory: "/docs" },
	]);
	expect(lines.map(({ typedIn }) => typedIn)).toEqual(["/", "/docs", "/docs"]);
	expect(directory).toBe("/docs");
});

test("clear empties the screen but not the history, which has no results, interrupts or repetitions", () => {
	const transcript = read([
		{ line: "primes 9 &" },
		{ line: "clear", clearsScreen: true },
		{ line: "primes 9 &", isResult: true },
		{ line: "^C" },
		{ line: "ps" },
		{ line: "ps" },
	]);
	expect(rowTexts(transcript)).toEqual(["primes 9 &", "^C", "ps", "ps"]);
	expect(transcript.recallable).toEqual(["primes 9 &", "clear", "ps"]);
});

describe("a program", () => {
	const running = { line: "python a.py", output: null, state: "running" as const };

	test("that reads the terminal has the end of its output as the prompt", () => {
		const printed = "Hello\n\x1b[1mName:\x1b[0m ";
		expect(read([{ ...running, printed }]).inputPrompt).toBeNull();
		expect(read([{ ...running, readsInput: true }]).inputPrompt).toBe("");
		const reading = [{ ...running, printed, readsInput: true }];
		expect(read(reading)).toMatchObject({ inputPrompt: "Name: ", isBusy: true });
		expect(read(reading).lines.map(splitAtPrompt)).toEqual([{ output: "Hello", prompt: "Name: " }]);
		expect(read(reading, { runningSinceUs: 5 * second }).inputPrompt).toBeNull();
	});

	test("leaves its input out of the screen and the history", () => {
		const transcript = read([running, { line: "Ada", state: "input" }, { line: "^D", state: "input" }]);
		expect(rowTexts(transcript)).toEqual(["python a.py"]);
		expect(transcript.recallable).toEqual(["python a.py"]);
	});

	test("in the background shows its output, and leaves the shell free", () => {
		const { isBusy, lines } = read([{ ...running, isResult: true, printed: "1\n" }]);
		expect(isBusy).toBe(false);
		expect(lines.map(outputOf)).toEqual(["1"]);
	});

	test("in the foreground stays below what the background prints meanwhile", () => {
		const result = (line: string, above?: string) => ({ line, isResult: true, ...(above && { above }) });
		const entries = [{ line: "ask" }, result("tick 1", "1"), { line: "save" }, result("tick 2", "1"), result("tick 3")];
		expect(rowTexts(read(entries))).toEqual(["tick 1", "tick 2", "ask", "save", "tick 3"]);
	});

	test("has failed if its status is not 0, unless the user has stopped it", () => {
		const { lines } = read([{}, { status: 1 }, { ok: false }, { ok: false, state: "interrupted", status: 130 }]);
		expect(lines.map(hasFailed)).toEqual([false, true, true, false]);
	});
});
