/**
 * The lab whose programs hang and exhaust memory. It runs in child processes, and no test shortens the watchdog's
 * timeout: on a busy computer, a short one also halts healthy nodes.
 */
import { afterAll, expect, test } from "vitest";
import { quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { buildLabCases, expectOutcome } from "./lab-cases.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const failingCases = buildLabCases("misbehaving").filter(([, { breaks }]) => breaks !== null && breaks !== "");

const errorByVariant: { readonly [variant: string]: string } = {
	loops: "hung",
	allocates: "outOfMemory",
	throws: "exception: Error: this program has a bug",
};

interface SavedBranch {
	readonly commands: readonly { readonly line: string; readonly origin: string }[];
}

/** The inline executor restarts the whole run after a halt, which must lose and duplicate no saved event. */
async function expectSavedOnce(path: string, { events, digest }: RunJson): Promise<SavedBranch | undefined> {
	const { branches } = parseLastJson<{ branches: readonly SavedBranch[] }>(await runCli(["info", path, "--json"]));
	expect(branches).toMatchObject([{ events, digest, finished: true }]);
	expect((await quorate(["verify", path])).code).toBe(0);
	return branches[0];
}

test.each(failingCases)("%s, stops only its own node, and alike under both executors", async (_, labCase) => {
	const { variant = "" } = labCase.overrides;
	const path = folder.file(`${variant}.quorate`);
	// Exhausting memory takes a while, so only the endless loop keeps the default timeout.
	const watchdog = variant === "loops" ? [] : ["--watchdog", "60s"];
	const args = ["run", "misbehaving", "--variant", variant, ...watchdog, "--heap-mb", "48", "--json"];
	const [inline, threads] = await Promise.all([
		quorate([...args, "--executor", "inline", "--save", path]),
		quorate([...args, "--executor", "threads"]),
	]);
	for (const output of [inline, threads]) {
		const { checks, nodes, seed } = parseLastJson<RunJson>(output);
		const failures = checks.flatMap(({ id, ok }) => (ok ? [] : [id]));
		const failed = checks.flatMap(({ id, result }) => (result === "failed" ? [id] : []));
		expectOutcome(labCase, { failures, failed }, seed);
		expect([output.code, failures]).toEqual([1, ["nobody-is-stopped"]]);
		expect(nodes.map(({ name, incarnation, lastError }) => [name, incarnation, lastError])).toEqual([
			["watcher", 1, ""],
			["good", 1, ""],
			["bad", 2, errorByVariant[variant]],
		]);
	}
	const report = parseLastJson<RunJson>(inline);
	expect(parseLastJson<RunJson>(threads).digest).toBe(report.digest);
	if (variant !== "loops") return;
	expect((await expectSavedOnce(path, report))?.commands).toMatchObject([
		{ line: "halt bad incarnation 1 step 2 hung", origin: "watchdog" },
		{ line: "restart bad", origin: "lab" },
	]);
});
