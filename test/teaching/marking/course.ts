/**
 * Test fixture: a teacher's folder with an answer key and hand-ins. Runs the real `mark` command, but on this thread
 * instead of in workers.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { WriteStream } from "node:tty";
import { parse } from "csv-parse/sync";
import { onTestFinished } from "vitest";
import { type MarkFlags, markCommand, type PoolFactory } from "../../../src/main/cli/marking/mark-command.ts";
import { Terminal } from "../../../src/main/cli/terminal.ts";
import { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import { shortDigest } from "../../../src/teaching/marking/uploads.ts";
import { createHandIn, goodAnswers, makeTestAssignment } from "../../support/teaching/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";

export const key = await makeTestAssignment({ seeds: 1, groupSize: 2 });

/** The same key with another largest group, or as releases before assignment format 6 wrote it. */
export function keyWithGroupSize(groupSize: number | undefined): string {
	const version = groupSize === undefined ? 2 : key.version;
	return JSON.stringify({ ...key, version, assignment: { ...key.assignment, version, groupSize } });
}

type CsvRow = { [column: string]: string };

function createCache<Value>(): (id: unknown, make: () => Value) => Value {
	const values = new Map<string, Value>();
	return (id, make) => {
		const value = values.get(JSON.stringify(id)) ?? make();
		values.set(JSON.stringify(id), value);
		return value;
	};
}

const handInCache = createCache<Uint8Array>();
const resultCache = createCache<unknown>();

/**
 * Builds a hand-in file. By default it earns 4 of 10 points and has one free-text answer; `answers` overrides single
 * answers.
 */
export function buildHandIn(name: string, answers: CsvRow = {}, number = ""): Uint8Array {
	return handInCache([name, answers, number], () => {
		const folder = new TempFolder();
		const changes = { work: shortDigest(JSON.stringify([name, answers, number])) };
		const bytes = readFileSync(
			createHandIn({
				folder: folder.path,
				key,
				student: { name, number },
				answers: { ...goodAnswers, ...answers },
				changes,
			}),
		);
		folder.remove();
		return bytes;
	});
}

/** Replaces the worker pool: marks hand-ins on this thread and caches the results. */
export const pool = {
	threads: 1,
	run: async (_: string, input: Parameters<typeof workerTasks.markHandIn>[0]) =>
		resultCache([input.file.hash, input.key, input.parts], () => workerTasks.markHandIn(input)),
	close: async () => {},
} as ReturnType<PoolFactory>;

/** The path of a student's file in a Moodle download. */
export const moodlePath = (name: string, id: number, file = "a.quorate"): string =>
	`${name}_${id}_assignsubmission_file/${file}`;

export const worksheetHeader = "Identifier,Full name,Group,Grade,Maximum grade,Last modified (grade),Feedback comments";

export class Course extends TempFolder {
	constructor(files: { readonly [path: string]: Uint8Array | string } = {}) {
		super();
		onTestFinished(() => this.remove());
		this.write("key.json", JSON.stringify(key));
		for (const [path, content] of Object.entries(files)) this.write(`in/${path}`, content);
	}

	write(name: string, content: Uint8Array | string): string {
		mkdirSync(dirname(this.file(name)), { recursive: true });
		writeFileSync(this.file(name), content);
		return this.file(name);
	}

	read(name: string): string {
		return readFileSync(this.file(name), "utf8");
	}

	rows(name = "marks.csv"): CsvRow[] {
		return parse(this.read(name), { bom: true, columns: true });
	}

	/** Returns one string per CSV row: the cells of the named columns, joined by `|`. */
	columns(names: readonly string[], file = "marks.csv"): readonly string[] {
		return this.rows(file).map((row) => names.map((name) => row[name]).join("|"));
	}

	/** Edits every row of the CSV file of free-text answers, as a teacher would in a spreadsheet. */
	editTexts(change: (row: CsvRow) => CsvRow, name = "marks/texts.csv"): void {
		const rows = this.rows(name).map((row) => ({ ...row, ...change(row) }));
		const table = [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row))];
		this.write(name, table.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(",")).join("\n"));
	}

	/** Returns the HTML of all feedback pages, sorted by path. */
	pages(folder = "marks/feedback"): readonly string[] {
		const names = readdirSync(this.file(folder), { recursive: true, encoding: "utf8" }).filter((name) =>
			name.endsWith(".html"),
		);
		return names.sort().map((name) => this.read(join(folder, name)));
	}

	/** @returns everything that the command printed */
	async mark(
		{ input = "in", out = "marks.csv", ...flags }: Partial<MarkFlags> & { readonly input?: string } = {},
		workers = pool,
	): Promise<string> {
		const printed: string[] = [];
		const stream = { on: () => {}, write: (text: string) => printed.push(text) } as unknown as WriteStream;
		const defaults = {
			key: this.file("key.json"),
			out: this.file(out),
			for: "table",
			timeLimit: "5min",
			memoryMb: "1024",
			// The keys of these tests have no deadline.
			withAnswers: flags.withoutAnswers !== true,
			assign: [],
			set: [],
		};
		await markCommand(this.file(input), { ...defaults, ...flags }, new Terminal(stream, stream, {}), () => workers);
		return printed.join("");
	}
}
