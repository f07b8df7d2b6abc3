/**
 * `node scripts/record-coreutils.ts` records what bash and GNU's tools answer to generated lines, in
 * test/fixtures/coreutils.jsonl. `--compare SEEDS [--from SEED]` keeps nothing, and compares that many other sessions
 * with the model. It needs Debian or a system like it. src/os/shell/unix/coreutils.test.ts lists the deliberate
 * differences.
 */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { Choices } from "../src/engine/faults/choices.ts";
import { bytesOfText } from "../src/os/common/byte-text.ts";
import { randomShellLine } from "../test/support/shell/random-lines.ts";
import { locale, RealBash } from "../test/support/shell/real-bash.ts";
import {
	findDifference,
	type RecordedSession,
	type RecordedStep,
	recordingFile,
	sumOfTree,
} from "../test/support/shell/recording.ts";

const keptSessions = 30;
const linesPerSession = 60;
/** A file fits into 100 blocks of 16 bytes, and no output is cut. */
const textBytesMax = 1_000;
const entriesMax = 30;

const bash = new RealBash();

function recordSession(seed: number): RecordedSession {
	const choices = new Choices(seed);
	const steps: RecordedStep[] = [];
	bash.reset();
	while (steps.length < linesPerSession) {
		const { tree, directory } = bash.state;
		const files = tree.flatMap(([path, text]) => (text === null ? [] : [path]));
		const directories = ["", ...tree.flatMap(([path, text]) => (text === null ? [path] : []))];
		const line = randomShellLine(choices, { directory, files, directories });
		const result = bash.run(line);
		if (result === null) continue;
		const { stdout, status, hasMessage, after } = result;
		const texts = [stdout, ...after.tree.map(([, text]) => text ?? "")];
		if (after.tree.length > entriesMax || texts.some((text) => bytesOfText(text).length > textBytesMax)) continue;
		bash.state = after;
		steps.push([line, stdout, status, hasMessage, sumOfTree(after.tree)]);
	}
	return { seed, steps, tree: bash.state.tree };
}

function versionOf(program: string): string {
	return execFileSync(program, ["--version"], { encoding: "utf8" }).split("\n")[0] ?? "";
}

function record(): void {
	const versions = ["bash", "wc", "grep", "find", "ldd"].map(versionOf);
	const sessions = Array.from({ length: keptSessions }, (_, index) => recordSession(index + 1));
	const records = [{ versions, locale }, ...sessions];
	writeFileSync(recordingFile, records.map((value) => `${JSON.stringify(value)}\n`).join(""));
}

function compare({ from, count }: { readonly from: number; readonly count: number }): void {
	let differences = 0;
	for (let seed = from; seed < from + count; seed++) {
		const difference = findDifference(recordSession(seed));
		if (difference === null) continue;
		process.stdout.write(`${difference}\n`);
		differences++;
	}
	process.stdout.write(`${differences} of ${count} sessions differ.\n`);
	if (differences > 0) process.exitCode = 1;
}

try {
	const { values } = parseArgs({ options: { compare: { type: "string" }, from: { type: "string" } } });
	if (values.compare === undefined) record();
	else compare({ from: Number(values.from ?? keptSessions + 1), count: Number(values.compare) });
} finally {
	bash.remove();
}
