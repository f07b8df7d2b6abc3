/**
 * Runs the built command line with Linux's Node, and with Windows' Node under Wine. Both must record the same events,
 * read each other's files, and give the same marks. Part of `.ci/run` and of `npm run test:full -- --wine`.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseCsv } from "../../test/support/exports/strict-csv.ts";
import { pingLesson } from "../../test/support/teaching/assignment.ts";
import { pythonCounterCode, twoLanguageFiles, writeExercise } from "../../test/support/teaching/exercise.ts";
import { outDirectory } from "../build-state.mjs";
import { ensureBuilt } from "../ensure-built.mjs";
import { type RunResult, WindowsNode, windowsPathOf } from "./windows-node.ts";

const node = await WindowsNode.provide();
if (!ensureBuilt({ needsPage: false })) process.exit(1);

const cliPath = join(outDirectory, "main", "cli.js");
const cwd = mkdtempSync(join(tmpdir(), "Müller Lab "));
const env = { QUORATE_LIBRARY: "library", NO_COLOR: "1" };

function requireSuccess(args: readonly string[], { status, output }: RunResult): string {
	assert.equal(status, 0, `quorate ${args.join(" ")} exited with ${status}:\n${output}`);
	return output;
}

function onLinux(...args: readonly string[]): string {
	const options = { cwd, env: { ...process.env, ...env }, encoding: "utf8" } as const;
	const { status, stdout, stderr } = spawnSync(process.execPath, [cliPath, ...args], options);
	return requireSuccess(args, { status, output: stdout + stderr });
}

async function onWindows(...args: readonly string[]): Promise<string> {
	return requireSuccess(args, await node.run([windowsPathOf(cliPath), ...args], { cwd, env }));
}

function digestIn(output: string): string {
	const digest = /digest +([0-9a-f]{64})/.exec(output)?.[1];
	assert.ok(digest !== undefined, `no digest in:\n${output}`);
	return digest;
}

const read = (name: string): string => readFileSync(join(cwd, name), "utf8");

/** With the line ends of a Windows editor. */
function write(name: string, text: string): void {
	const path = join(cwd, name);
	mkdirSync(dirname(path), { recursive: true });
	writeFileSync(path, text.replaceAll("\n", "\r\n"));
}

async function compareDigests(): Promise<void> {
	const inline = ["run", "clock-sync", "--executor", "inline", "--save"];
	assert.equal(digestIn(await onWindows(...inline, "Übung 1.quorate")), digestIn(onLinux(...inline, "linux.quorate")));
	const threads = ["run", "ping", "--executor", "threads"];
	assert.equal(digestIn(await onWindows(...threads)), digestIn(onLinux(...threads)));
}

async function exchangeSessions(): Promise<void> {
	onLinux("verify", "Übung 1.quorate");
	await onWindows("verify", "linux.quorate");
	onLinux("export", "linux.quorate", "--format", "csv", "--out", "linux.csv");
	await onWindows("export", "linux.quorate", "--format", "csv", "--out", "windows.csv");
	assert.ok(read("windows.csv") === read("linux.csv"), "the exports differ");
}

/** Node's `execSync` hands its line to cmd.exe. */
async function pasteIntoCmd(): Promise<void> {
	const output = await onWindows("run", "ping", "--at", "9990ms crash server-1");
	const words = /^ +again .*? (run .*)$/m.exec(output)?.[1];
	assert.ok(words?.includes("crash server-1"), `no command in:\n${output}`);
	const line = `node "${windowsPathOf(cliPath)}" ${words}`;
	const script = "child_process.execSync(process.env.PASTED_LINE, { stdio: 'inherit' })";
	const pasted = await node.run(["--eval", script], { cwd, env: { ...env, PASTED_LINE: line } });
	assert.equal(digestIn(pasted.output), digestIn(output));
}

const echoProgram = `import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
`;

async function comparePython(): Promise<void> {
	write("echo.py", echoProgram);
	const command = ["test", "echo.py", "--workload", "echo", "--node-count", "1", "--time-limit", "2"];
	assert.equal(digestIn(await onWindows(...command)), digestIn(onLinux(...command)));
}

/** Two questions of 2 points, one of which needs a run with the student's command, and an exercise of 2 points. */
const lessons = ["one-link/lesson.md:who,cut", "rising/lesson.md"];
const answersWith = (program: string): string =>
	`one-link:\n  who: 2\n  cut: cut client-1 server-1\nrising:\n  counter: ./${program}\n`;

function readPoints(name: string): { readonly [student: string]: string | undefined } {
	const [headings = [], ...rows] = parseCsv(read(name).replace("\ufeff", ""));
	return Object.fromEntries(rows.map((row) => [row[headings.indexOf("name")], row[headings.indexOf("points")]]));
}

async function exchangeHandIns(): Promise<void> {
	write("one-link/lesson.md", pingLesson);
	writeExercise(cwd, twoLanguageFiles);
	onLinux("assignment", "new", ...lessons, "--title", "Quiz", "--seeds", "2");
	const work = (name: string, program: keyof typeof pythonCounterCode): readonly string[] => {
		write(`${program}.py`, pythonCounterCode[program]);
		write(`${program}.yaml`, answersWith(`${program}.py`));
		return ["assignment", "work", "quiz.assignment.json", "--name", name, "--answers", `${program}.yaml`];
	};
	onLinux(...work("Zoë Linux", "solution"), "--out", "from Linux");
	await onWindows(...work("Jörg Windows", "forgetful"), "--out", "from Windows");

	await onWindows("mark", "from Linux", "--key", "quiz.key.json", "--out", "on Windows.csv");
	assert.deepEqual(readPoints("on Windows.csv"), { "Zoë Linux": "6" });
	// This program loses its counter in a crash, and so earns a quarter of the exercise's points.
	onLinux("mark", "from Windows", "--key", "quiz.key.json", "--out", "on Linux.csv");
	assert.deepEqual(readPoints("on Linux.csv"), { "Jörg Windows": "4.5" });
}

const checks = {
	"both systems record the same events, inline and with threads": compareDigests,
	"each system verifies the other's session, and the exports are equal": exchangeSessions,
	"a printed command repeats the run in Wine's cmd.exe": pasteIntoCmd,
	"a Python program gives the same events": comparePython,
	"each system marks a hand-in that was made on the other": exchangeHandIns,
};

let failedCount = 0;
for (const [title, check] of Object.entries(checks)) {
	try {
		await check();
		process.stdout.write(`ok      ${title}\n`);
	} catch (error) {
		failedCount++;
		process.stdout.write(`FAILED  ${title}\n${error instanceof Error ? error.stack : error}\n`);
	}
}
if (failedCount === 0) rmSync(cwd, { recursive: true });
else process.stdout.write(`The files are in ${cwd}\n`);
process.stdout.write(`${Object.keys(checks).length - failedCount} passed, ${failedCount} failed\n`);
process.exitCode = failedCount === 0 ? 0 : 1;
