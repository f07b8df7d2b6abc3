// Also runs under Wine.
/**
 * Hidden faults: the seed picks the node and the time, the plan reveals neither, and the run can be recorded and
 * replayed.
 */
import { afterAll, expect, test } from "vitest";
import { ValueFold } from "../../../src/core/checks/value-fold.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { rerunCommand } from "../../../src/main/export/report/rerun-command.ts";
import { buildThumbnail } from "../../../src/main/log-queries/thumbnails.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseValueExpression } from "../../../src/shared/check/value-expression.ts";
import { parseSelectionCondition } from "../../../src/teaching/lesson/progress/selection.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const hiddenFaultCommand = "6s to 10s crash one of web-* db-*";
const plan = labPlan("shopping-cart", { variant: "no-faults", story: [hiddenFaultCommand] });
const createKernel = (seed: number): Kernel => new Kernel({ plan, seed, executor: new InlineExecutor(registry) });

test("the plan lists the candidates but not the outcome", () => {
	expect(plan.story).toEqual([]);
	expect(plan.hiddenFaults).toEqual([
		{ fromUs: 6_000_000, toUs: 10_000_000, line: "crash web-1 web-2 web-3 db-1 db-2 db-3" },
	]);
	expect(labPlan("shopping-cart")).not.toHaveProperty("hiddenFaults");
});

test("a lesson can refer to hiddenFault only if the run has one", () => {
	expect(parseSelectionCondition("hiddenFault", plan)).toEqual({ kind: "hiddenFault", nodes: [2, 3, 4, 5, 6, 7] });
	expect(() => parseSelectionCondition("hiddenFault", labPlan("shopping-cart"))).toThrow(
		"this run has no hidden fault",
	);
	expect(() => parseValueExpression("hiddenFault", labPlan("shopping-cart"))).toThrow(
		"hiddenFault is for lessons whose run has a hidden fault",
	);
});

test("seeds choose every node, and times in the whole range", () => {
	const faults = Array.from({ length: 200 }, (_, seed) => createKernel(seed).scenario[0] ?? { atUs: 0, line: "" });
	expect([...new Set(faults.map((command) => command.line))].sort()).toEqual(
		["db-1", "db-2", "db-3", "web-1", "web-2", "web-3"].map((node) => `crash ${node}`),
	);
	const times = faults.map(({ atUs }) => atUs);
	expect(times.every((atUs) => atUs >= 6_000_000 && atUs <= 10_000_000 && atUs % 1_000 === 0)).toBe(true);
	expect(Math.min(...times)).toBeLessThan(6_200_000);
	expect(Math.max(...times)).toBeGreaterThan(9_800_000);
});

test("an expression gives the node and the time only after the fault", () => {
	const kernel = createKernel(3);
	const [{ atUs, line: command } = { atUs: 0, line: "" }] = kernel.scenario;
	const node = command.replace("crash ", "");
	const other = node === "web-1" ? "web-2" : "web-1";
	const observe = (expression: string): (() => number | null) => {
		const fold = new ValueFold(parseValueExpression(expression, plan), plan, registry);
		kernel.log.observe(fold);
		return () => fold.read(kernel.nowUs).number;
	};
	const time = observe("hiddenFault");
	const isNode = observe(`hiddenFault of ${node} >= 0s`);
	const isOther = observe(`hiddenFault of ${other} >= 0s`);
	kernel.advance({ untilUs: atUs });
	expect([time(), isNode(), isOther()]).toEqual([null, 0, 0]);
	kernel.advance({ untilUs: atUs + 1 });
	expect([time(), isNode(), isOther()]).toEqual([atUs, 1, 0]);
	kernel.close();
});

test("a recorded run verifies and has a re-run command, even when the fault had no effect", async () => {
	const file = folder.file("hidden.quorate");
	// All web servers are already down when the second hidden fault hits one.
	const lines = ["--at", hiddenFaultCommand, "--at", "1s crash web-*", "--at", "2s to 3s crash one of web-*"];
	const run = await runCli([
		"run",
		"shopping-cart",
		"--variant",
		"no-faults",
		"--until",
		"12s",
		"--seed",
		"5",
		...lines,
		"--save",
		file,
	]);
	expect(run.err).toBe("");
	const session = openSession(file);
	const commands = [...session.commands(0)];
	expect(session.unknownFields).toEqual([]);
	expect(session.plan.hiddenFaults).toHaveLength(2);
	expect(rerunCommand(session, 0)).toContain('--at "6s to 10s crash one of web-1 web-2 web-3 db-1 db-2 db-3"');
	// The session thumbnail does not reveal hidden faults.
	expect(buildThumbnail(session, 0).marks).toEqual([{ atUs: 1_000_000, verb: "crash" }]);
	session.close();
	expect(commands.map(({ origin }) => origin)).toEqual(["lab", "lab", "lab"]);
	expect(commands[1]?.line).toMatch(/^crash web-\d$/);
	expect(await runCli(["verify", file])).toMatchObject({ code: 0, out: expect.stringContaining("PASS") });
});
