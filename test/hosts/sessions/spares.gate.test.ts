/** Sessions of a lab with spares, through the command line. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { parseLastJson, type RunJson, record, runCli } from "../../support/hosts/command-line.ts";
import { spareLabText } from "../../support/runs/spare-lab.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const lab = folder.file("spare-door.yaml");
writeFileSync(lab, spareLabText);

function readVersions(path: string): readonly number[] {
	const session = openSession(path);
	const { formatVersion, header } = session;
	session.close();
	return [formatVersion, header.formatVersion, header.eventSchemaVersion];
}

test("a session with spares saves, reopens and verifies, with one digest under both executors", async () => {
	const digests = new Set<string>();
	for (const executor of ["inline", "threads"]) {
		const path = folder.file(`${executor}.quorate`);
		const commands = ["--at", "3s restart web-*", "--at", "15s restart web-5"];
		const run = await runCli(["run", lab, ...commands, "--executor", executor, "--save", path, "--json"]);
		digests.add(parseLastJson<RunJson>(run).digest);
		expect(readVersions(path)).toEqual([6, 6, 5]);
		expect(parseLastJson(await runCli(["verify", path, "--json"]))).toMatchObject({ result: "same" });
		const { out } = await runCli(["replay", path]);
		expect(out.match(/web-\d is switched on and will be up at \S+ s/g)).toEqual([
			"web-4 is switched on and will be up at 12.1 s",
			"web-5 is switched on and will be up at 15.1 s",
		]);
	}
	expect(digests.size).toBe(1);
});

test("why blames the crash, and neither a spare nor its start", async () => {
	const path = folder.file("why.quorate");
	await record(path, [lab, "--variant", "no-retries", "--set", "ratePerSecond=100", "--at", "2s restart web-5"]);
	const { out } = await runCli(["why", path, "--threads", "1"]);
	expect(out).toContain("6s crash web-3");
	expect(out).not.toMatch(/restart (web-3 )?web-[45]/);
});

test("the report tells the start of a spare from a restart, and counts no fault for it", async () => {
	const [path, report] = [folder.file("report.quorate"), folder.file("report.html")];
	await record(path, [lab, "--until", "13s"]);
	await runCli(["export", path, "--format", "html", "--out", report]);
	const html = readFileSync(report, "utf8");
	expect(html).toContain("web-3 restarts, and web-4 is switched on");
	expect(html).toContain("Faults: 1 crash.");
	expect(html).not.toMatch(/web-[45] (restarted|crashed)/);
});

test("a search aims no fault at a spare that stays off", async () => {
	const out = folder.file("found.json");
	const search = ["search", lab, "--variant", "no-retries", "--check", "users-unaffected", "--nodes", "web-*"];
	await runCli([...search, "--seeds", "5", "--threads", "1", "--out", out]);
	expect(JSON.parse(readFileSync(out, "utf8")).nodes).toEqual(["web-1", "web-2", "web-3", "web-4"]);
});
