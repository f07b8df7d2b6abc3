/**
 * `node scripts/record-coreutils.ts` records what /bin/sh, GNU coreutils and GNU grep answer to generated lines, in
 * test/fixtures/coreutils.jsonl. `--compare SEEDS` keeps nothing, and compares that many sessions with the model.
 * It needs Debian or a system like it. src/os/shell/unix/coreutils.test.ts lists the deliberate differences.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { parseArgs } from "node:util";
import { assert } from "../src/shared/errors.ts";
import { type RandomLine, RandomLines } from "../test/support/shell/random-lines.ts";
import {
	findDifference,
	type RecordedSession,
	recordingFile,
	sortTree,
	type Tree,
} from "../test/support/shell/recording.ts";
import { TempFolder } from "../test/support/temp-folder.ts";

const keptSessions = 24;
const linesPerSession = 60;
/** A file fits into 100 blocks of 16 bytes, and no output is cut. */
const textBytesMax = 1_000;
/** The top directory lies this deep in the temporary folder, and no line may have more `..`. */
const nesting = 24;

/** wc also ends a word at a space that does not break. */
const hardSpaces = "\u00a0\u2007\u202f\u2060";
const definitions = `
echo() { env echo "$@"; }
pwd() { echo "/\${PWD#"$HOME"}" | tr -s /; }
words() {
	grep -ohE '[^[:space:]${hardSpaces}][^[:blank:]${hardSpaces}]*' "$@" | sort | uniq -c | sort -s -k1,1nr |
		awk 'NR == 1 { width = length($1) } { print substr($0, 8 - width) }'
}
trap 'printf %s "$PWD" >&3' EXIT`;

const folder = new TempFolder();
const top = join(realpathSync(folder.path), "n/".repeat(nesting), "top");
const environment = { PATH: "/usr/bin:/bin", LC_ALL: "C.UTF-8", HOME: top, BUFFER: folder.file("buffer") };

function readTree(): Tree {
	const entries = readdirSync(top, { recursive: true, withFileTypes: true });
	return sortTree(
		entries.map((entry) => {
			const path = join(entry.parentPath, entry.name);
			return [relative(top, path), entry.isDirectory() ? null : readFileSync(path, "utf8")];
		}),
	);
}

function writeTree(tree: Tree): void {
	rmSync(top, { recursive: true, force: true });
	mkdirSync(top, { recursive: true });
	for (const [path, text] of tree) {
		if (text === null) mkdirSync(join(top, path));
		else writeFileSync(join(top, path), text);
	}
}

/** Does not rely on the generator: without an absolute path, a line would need more `..` to leave the folder. */
function assertConfined(line: string): void {
	const unquoted = line.replace(/['"\\]/g, "");
	assert(!/(^|[ \t|>])\//.test(unquoted) && (line === "cd ~" || !line.includes("~")), `no absolute path: ${line}`);
	assert(unquoted.split(/\.[.*?]/).length <= nesting, `few enough ..: ${line}`);
}

interface Success {
	readonly output: string;
	readonly directory: string;
}

/** A line has failed if it printed a message. Its status would miss an early stage, and count grep without a match. */
function runLine({ pipeline, redirect, seesTarget }: RandomLine, directory: string): Success | null {
	assertConfined(pipeline + redirect);
	const line = seesTarget ? `${pipeline} > "$BUFFER"; cat "$BUFFER"${redirect}` : pipeline + redirect;
	const { error, stdout, stderr, output } = spawnSync("/bin/sh", ["-c", `${definitions}\n${line}`], {
		cwd: join(top, directory),
		env: environment,
		stdio: ["ignore", "pipe", "pipe", "pipe"],
		encoding: "utf8",
	});
	if (error !== undefined) throw error;
	return stderr === "" ? { output: stdout, directory: relative(top, String(output[3])) } : null;
}

function recordSession(seed: number): RecordedSession {
	const lines = new RandomLines(seed);
	const steps: [string, string | null][] = [];
	let tree: Tree = [];
	let directory = "";
	writeTree(tree);
	while (steps.length < linesPerSession) {
		const files = tree.flatMap(([path, text]) => (text === null ? [] : [path]));
		const directories = ["", ...tree.flatMap(([path, text]) => (text === null ? [path] : []))];
		const line = lines.next({ directory, files, directories });
		const result = runLine(line, directory);
		assert(result?.directory.startsWith("..") !== true, "the working directory stays inside the top directory");
		const after = existsSync(top) ? readTree() : [];
		const texts = [result?.output, ...after.map(([, text]) => text)];
		const isTooLarge = texts.some((text) => Buffer.byteLength(text ?? "") > textBytesMax);
		// Each line has a process of its own, which cannot start in a directory that was removed.
		const isKept = result !== null && !isTooLarge && existsSync(join(top, result.directory));
		if (result === null || isKept) steps.push([line.pipeline + line.redirect, result?.output ?? null]);
		if (isKept) [tree, directory] = [after, result.directory];
		else if (!existsSync(top) || JSON.stringify(after) !== JSON.stringify(tree)) writeTree(tree);
	}
	return { seed, steps, tree };
}

function firstLineOf(program: string, ...args: readonly string[]): string {
	return execFileSync(program, args, { env: environment, encoding: "utf8" }).split("\n")[0] ?? "";
}

function record(): void {
	const versions = [
		firstLineOf("dpkg-query", "--show", basename(realpathSync("/bin/sh"))).replace("\t", " "),
		...["wc", "grep", "ldd"].map((program) => firstLineOf(program, "--version")),
	];
	const sessions = Array.from({ length: keptSessions }, (_, index) => recordSession(index + 1));
	const records = [{ versions, locale: environment.LC_ALL }, ...sessions];
	writeFileSync(recordingFile, records.map((value) => `${JSON.stringify(value)}\n`).join(""));
}

function compare(seeds: number): void {
	let differences = 0;
	for (let seed = 1; seed <= seeds; seed++) {
		const difference = findDifference(recordSession(seed));
		if (difference === null) continue;
		process.stdout.write(`${difference}\n`);
		differences++;
	}
	process.stdout.write(`${differences} of ${seeds} sessions differ.\n`);
	if (differences > 0) process.exitCode = 1;
}

try {
	const { values } = parseArgs({ options: { compare: { type: "string" } } });
	if (values.compare === undefined) record();
	else compare(Number(values.compare));
} finally {
	folder.remove();
}
