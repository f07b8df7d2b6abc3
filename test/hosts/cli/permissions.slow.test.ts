/** Only their owner can read new keys, marks, feedback and libraries. */
import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { enterFolder, runCli } from "../../support/hosts/command-line.ts";
import { startRequest, testLab } from "../../support/hosts/lab-window.ts";
import { describeNeeding } from "../../support/system-needs.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const modeOf = (path: string): number => statSync(path).mode & 0o777;
const listOpen = (path: string): readonly string[] =>
	readdirSync(path, { recursive: true, encoding: "utf8" })
		.filter((name) => (modeOf(`${path}/${name}`) & 0o077) !== 0)
		.toSorted();

async function run(line: string): Promise<void> {
	expect(await runCli(line.split(" "))).toMatchObject({ code: 0 });
}

beforeAll(() => {
	const umask = process.umask(0o022);
	const leave = enterFolder(folder.path);
	return () => {
		process.umask(umask);
		leave();
	};
});
afterAll(() => folder.remove());

describeNeeding("fileModes", "permissions", () => {
	test("of all that the commands write, only the students' file can be read by others", async () => {
		writeFileSync("quiz.md", pingLesson);
		await run("assignment new quiz.md --title Week --seeds 1 --out week --library library");
		await run("assignment work week/week.assignment.json --name Ana --out in");
		await run("mark in --key week/week.key.json --out week/marks.csv");
		await run("assignment correct week/week.key.json --deadline 2099-01-01T12:00 --library library");
		await run("assignment correct week/week.key.json --backup week/backup.json --library library");
		expect(listOpen("week")).toEqual(["week.assignment.backup-1.json", "week.assignment.json"]);
		expect(modeOf("week")).toBe(0o755);

		await run("assignment work week/week.assignment.json --name Ben --out other");
		mkdirSync("shared/marks", { recursive: true });
		chmodSync("shared/marks", 0o775);
		await run("mark other --key week/week.key.json --out shared/marks.xlsx");
		expect(listOpen("shared")).toEqual(["marks"]);
		expect([modeOf("shared"), modeOf("shared/marks")]).toEqual([0o755, 0o775]);
	});

	test.each<[string, (client: LabClient) => Promise<unknown>]>([
		["a run", (client) => client.call("runs.start", startRequest("ping"))],
		["a learner", (client) => client.call("progress.create", { learner: "ada", people: ["Ada"] })],
		["an error", (client) => client.call("errors.report", { stack: "a test" })],
	])("a library that %s creates is private, and an existing one keeps its permissions", async (name, use) => {
		mkdirSync(`old ${name}`);
		for (const [age, mode] of [
			["new", 0o700],
			["old", 0o755],
		] as const) {
			const lab = testLab(folder.file(`${age} ${name}`));
			try {
				await use(lab.connectClient());
				expect(modeOf(lab.folder)).toBe(mode);
			} finally {
				await lab.close();
			}
		}
	});
});
