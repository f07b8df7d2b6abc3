/** Both kinds of recovery repeat a run, and so need the attachments that it got after its start. */

import { expect, onTestFinished, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { sha256Hex } from "../../../src/main/files/hash.ts";
import { LabRun } from "../../../src/main/run/lab-run.ts";
import { defaultTask, newSession } from "../../../src/main/run/options.ts";
import { FallbackExecutor } from "../../../src/main/simulation/fallback-executor.ts";
import { ThreadsExecutor } from "../../../src/main/threads/nodes/threads-executor.ts";
import { registry } from "../../../src/os/registry.ts";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { binaryFile, downloadsIn } from "../../support/hosts/attachments.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { builtThreads } from "../../support/threads/built-threads.ts";

const bytes = binaryFile(100_000);
const id = sha256Hex(bytes);
const overrides = { variant: "no-faults", untilUs: 7_000_000 };
const [save, download] = [askLine("laptop", "save a.bin", id), askLine("laptop", "download a.bin")];

test("a run that moves from threads to inline has the digest of one that never moved", () => {
	const attachments = new Map<string, Uint8Array>();
	const plan = { ...labPlan("one-computer", overrides), attachments };
	const executor = new FallbackExecutor(
		new ThreadsExecutor({ files: builtThreads }),
		() => new InlineExecutor(registry),
	);
	const moved = new Kernel({ plan, seed: 1, executor });
	onTestFinished(() => moved.close());
	attachments.set(id, bytes);
	moved.command(save, 2_000_000);
	moved.command(download, 5_000_000);
	moved.advance({ untilUs: 2_300_000 });
	expect([executor.prepareSwitch(moved, () => false), executor.name]).toEqual([true, "inline"]);
	const plain = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry), commands: moved.commands });
	for (const kernel of [moved, plain]) kernel.advance({ untilUs: plan.untilUs });
	expect(moved.log.digest()).toBe(plain.log.digest());
});

test("a run that the watchdog repeats keeps its attachment, and its session verifies", async () => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	const path = folder.file("halted.quorate");
	const hangingNode = "  - { name: bad, services: [{ service: misbehaving, config: { habit: loop, after: 4s } }] }\n";
	const text = labText("one-computer")
		.replace("  - name: names-a\n", `${hangingNode}$&`)
		.replace("\nlinks:\n", "$&  - { between: [bad, hall], latency: 5ms }\n");
	const plan = labPlan("one-computer", overrides, text);
	const session = newSession({ plan, seed: 1, labText: text, detail: "full", executor: "inline", createdMs: 0 });
	const halts: string[] = [];
	const run = new LabRun(
		{
			...defaultTask({ plan, seed: 1, executor: { name: "inline", watchdogMs: 2_000 } }),
			startPaused: true,
			recording: { kind: "at-once", target: { kind: "create", path, session } },
		},
		{ onWatchdogHalt: (line) => halts.push(line) },
	);
	run.attach(new Map([[id, bytes]]));
	run.command(save, 2_000_000);
	run.command(download, 5_000_000);
	run.send({ kind: "resume" });
	await run.outcome;
	expect([halts.length, downloadsIn(path)]).toEqual([1, [["a.bin", id]]]);
	expect((await runCli(["verify", path])).code).toBe(0);
});
