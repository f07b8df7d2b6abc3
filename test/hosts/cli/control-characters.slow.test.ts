/** No command prints the control characters in a stranger's lab, lesson, session, course, hand-in or file name. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { WriteStream } from "node:tty";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { loadCommands } from "../../../src/main/cli/commands.ts";
import { executeCommandLine } from "../../../src/main/cli/program.ts";
import { StandbyPool } from "../../../src/main/cli/standby-pool.ts";
import { Terminal } from "../../../src/main/cli/terminal.ts";
import { courseJson } from "../../../src/teaching/course/course.ts";
import { enterFolder } from "../../support/hosts/command-line.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { CourseAuthor } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
/** Windows allows these in a file's name. */
const foreign = "Z\u009b31m\u202eZ";
const yamlForeign = String.raw`Z\e]0;x\a\u009b31m\u202eZ`;
const shownPattern = /31m(\\u202e|.)?Z/;
/** Colours, and the cursor movements of progress bars and the live table. */
const ownSequences = /\p{Cc}\[(\d*[mAJK]|\?\d+[hl])|\r/gu;

/** Runs a command as on a terminal. `@` stands for the stranger's text. @returns both streams */
async function run(line: string): Promise<string> {
	const written: Buffer[] = [];
	const write = (chunk: string | Uint8Array): number => written.push(Buffer.from(chunk));
	const stream = { isTTY: true, columns: 200, on: () => {}, write } as unknown as WriteStream;
	const args = line.split(" ").map((word) => word.replaceAll("@", foreign).replaceAll("~", " "));
	await executeCommandLine(args, new StandbyPool(null), new Terminal(stream, stream, {}));
	return Buffer.concat(written).toString();
}

function write(path: string, text: string): void {
	mkdirSync(dirname(path), { recursive: true });
	writeFileSync(path, text);
}

beforeAll(async () => {
	const leave = enterFolder(folder.path);
	vi.stubEnv("QUORATE_LIBRARY", folder.file("library"));
	const check = `checks:\n  - { id: up, expression: count nodeCrashed == 0, shows: "${yamlForeign}" }\n`;
	const lab = labText("ping")
		.replace(/^id: .*/m, "id: theirs")
		.replace(/^title: .*/m, `title: "${yamlForeign}"`)
		.replace(/^checks:\n(\s.*\n)*/m, check);
	const lesson = pingLesson.replace("One link", `"${yamlForeign}"`).replace("Who answers?", `Who is ${foreign}?`);
	write("library/labs/theirs/lab.yaml", lab);
	write(`${foreign}-lab/lab.yaml`, lab);
	write("library/lessons/quiz/lesson.md", lesson);
	write("broken/lab.yaml", `${lab}"${yamlForeign}": 1\n`);
	write("broken/lesson.md", `${lesson}\n::run[Go]{lab="${foreign}"}\n`);
	write("node.js", `throw new Error(${JSON.stringify(foreign)});`);
	const author = new CourseAuthor(folder.file("library"));
	author.add("lab", "theirs");
	write("a.course.json", courseJson(author.publish()));
	await run("run theirs --until 2s --executor inline --at 1s~crash~server-1 --save @.quorate");
	await run('run one-computer --no-scenario --until 2s --at 1s~ask~laptop~"echo~@" --save shell.quorate');
	await run("assignment new quiz --title Week --seeds 1");
	await run("assignment work week.assignment.json --name @ --out in");
	write(`in/${foreign}.quorate`, "damaged");
	return () => {
		vi.unstubAllEnvs();
		leave();
	};
});
afterAll(() => folder.remove());

const lines = [
	"labs",
	"labs --json",
	"lab new @ --from theirs",
	"lab check broken",
	"lab check broken --json",
	"lessons",
	"lessons --json",
	"lessons broken/lesson.md",
	"lessons quiz --format page",
	"run theirs --until 1s",
	"run theirs --until 200ms --speed 10x --executor inline",
	"run theirs --until 2s --at 1s~crash~server-1 --save @2.quorate --json",
	"run broken/lab.yaml",
	"sweep @-lab/lab.yaml --seeds 2 --until 2s --at 1s~crash~server-1 --threads 1",
	"search theirs --seeds 3 --threads 1",
	"measure shell.quorate --machines 1,2 --line echo~@ --seeds 1",
	"test node.js --workload echo --seeds 1 --threads 1",
	"exercise broadcast @-exercise",
	"why @.quorate",
	"replay shell.quorate --kind control",
	"replay @.quorate --summary --no-why",
	"verify @.quorate in",
	"verify @.quorate --json",
	"info @.quorate",
	"info shell.quorate",
	"info shell.quorate --json",
	"info in",
	"export shell.quorate --format jsonl --kind control",
	"export @.quorate --format svg-topology",
	"assignment new quiz --seeds 1 --out again",
	"assignment work week.assignment.json --name Ana",
	"assignment correct week.key.json quiz/who",
	"course a.course.json",
	"course a.course.json --json",
	"mark in --key week.key.json --out marks.csv",
	"serve @-missing.quorate --no-open",
	"@",
];

test.each(lines)("quorate %s shows the text without its control characters", async (line) => {
	const printed = await run(line);
	expect(printed).toMatch(shownPattern);
	expect(printed.replaceAll(ownSequences, "")).not.toMatch(/[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/u);
});

test("the list has every command, except the one that reads no file", async () => {
	const commands = new Set(lines.map((line) => line.split(" ")[0]));
	expect([...commands.union(new Set(["coupling"]))].filter((name) => name !== "@")).toHaveLength(
		(await loadCommands([])).length,
	);
});
