import { afterEach, beforeEach, expect, test } from "vitest";
import { registryOf, service, tinyPlan } from "../../../../test/support/kernel/tiny-plan.ts";
import { moduleLab, moduleVersion, withModule } from "../../../../test/support/programs/module-lab.ts";
import {
	ProgramRecording,
	programError,
	programPlan,
	programRegistry,
} from "../../../../test/support/programs/program-session.ts";
import { TempFolder } from "../../../../test/support/temp-folder.ts";
import type { CallReply } from "../../../contract/calls.ts";
import { type StepReply, type StepView, stepJsonCharsMax, stepReply } from "../../../contract/step-views.ts";
import type { ServiceRegistry } from "../../../core/node-api.ts";
import { compileLabText } from "../../../engine/run/recover-overrides.ts";
import { registry as realRegistry, serviceTables } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { attachFiles } from "../../../shared/program/attached-files.ts";
import { programMessageName } from "../../../shared/program/message.ts";
import type { SessionDetail } from "../../../shared/session/session.ts";
import type { LogLocation } from "../../session-store/log-location.ts";
import { OpenLogs } from "../open-logs.ts";
import { toBoundedJson } from "./bounded-json.ts";
import type { ChangeRequest } from "./change-search.ts";
import { ProgramSteps, type ProgramStepsOptions, type StepRequest } from "./program-steps.ts";

let folder: TempFolder;
let logs: OpenLogs;
beforeEach(() => {
	folder = new TempFolder();
	logs = new OpenLogs(programRegistry());
});
afterEach(() => {
	logs.forget(folder.file("run.quorate"));
	folder.remove();
});

class Stepper {
	location: LogLocation;
	/** How often the client has been started, which counts the replays. */
	replayCount = 0;
	yieldControl = async (): Promise<void> => {};
	readonly #steps: ProgramSteps;

	constructor(location: LogLocation, options: ProgramStepsOptions = {}, registry: ServiceRegistry = programRegistry()) {
		const client = registry.get("client");
		if (client === undefined) throw new Error("no client");
		const start: typeof client.start = (ctx, config) => {
			this.replayCount++;
			return client.start(ctx, config);
		};
		const counting = new Map(registry).set("client", { ...client, start });
		this.location = location;
		this.#steps = new ProgramSteps(logs.open(location).session.plan, counting, { nowMs: () => 0, ...options });
	}

	async at(request: Partial<StepRequest>): Promise<StepReply> {
		const context = { log: () => logs.open(this.location), sliceEvents: 50, yieldControl: () => this.yieldControl() };
		return stepReply.parse(await this.#steps.query(context, { atUs: 0, index: null, node: null, ...request }));
	}

	async findChange(request: Partial<ChangeRequest>): Promise<CallReply<"log.stepChange">> {
		const context = { log: () => logs.open(this.location), sliceEvents: 50, yieldControl: () => this.yieldControl() };
		const defaults = { from: null, direction: "next", node: null, messageType: null, field: null } as const;
		return this.#steps.findChange(context, { ...defaults, ...request });
	}

	/** Every step, from the last to the first. */
	async walkBack(node: number | null = null): Promise<StepReply[]> {
		const replies = [await this.at({ atUs: 1_000_000, node })];
		for (let reply = replies[0]; reply?.previous != null; reply = replies.at(-1))
			replies.push(await this.at({ ...reply.previous, node }));
		return replies;
	}
}

const record = (plan: Plan = programPlan(), detail: SessionDetail = "full"): LogLocation =>
	new ProgramRecording(folder.file("run.quorate"), plan, detail).finish();
const sums = ({ states }: StepReply): readonly (number | null)[] =>
	states.map(({ state }) => (state === null ? null : JSON.parse(state).sum));

test("a step has the message in, the state before and after, the messages out and the log", async () => {
	const reply = await new Stepper(record(programPlan({ story: [[150_000, "partition {n2} {n0 n1 c1}"]] }))).at({
		atUs: 240_000,
		node: 0,
	});
	expect(reply).toMatchObject({ position: 3, count: 13, stateProblem: null });
	expect(reply.step).toMatchObject({
		node: 0,
		cause: { kind: "message", from: 3, type: "add", body: '{"value":2,"msg_id":102}', sent: { atUs: 200_000 } },
		before: '{"sum":1,"seen":[1],"ticks":0}',
		after: '{"sum":3,"seen":[1,2],"ticks":0}',
		sent: [
			{ to: 1, type: "gossip", body: '{"value":2}', fate: "delivered" },
			{ to: 2, type: "gossip", fate: "lost", reason: "partition" },
			{ to: 3, type: "add_ok", fate: "delivered" },
		],
		lines: ["adding 2"],
		error: null,
	});
	expect(sums(reply)).toEqual([3, 3, 1]);
});

test("a sent message leads to the step that handled it, and that step leads back", async () => {
	const stepper = new Stepper(record());
	const { step: sender } = await stepper.at({ atUs: 140_000, node: 0 });
	const { step: receiver } = await stepper.at({ ...sender?.sent[1]?.end });
	expect(receiver).toMatchObject({ node: 2, cause: { kind: "message", from: 0, type: "gossip" } });
	expect((await stepper.at({ ...(receiver?.cause.kind === "message" && receiver.cause.sent) })).step).toEqual(sender);
});

test("simultaneous steps are visited one by one, with the states between them", async () => {
	const stepper = new Stepper(record());
	const last = await stepper.at({ atUs: 250_000 });
	const middle = await stepper.at({ ...last.previous });
	expect([last.step?.node, middle.step?.node, middle.step?.atUs, middle.step?.cause.kind]).toEqual([
		2,
		1,
		250_000,
		"timer",
	]);
	expect(middle.states.map(({ state }) => JSON.parse(state ?? "").ticks)).toEqual([1, 1, 0]);
});

test("a crash tells how many unsynced writes it lost", async () => {
	const writer = service("program", [programMessageName], (ctx) => ({
		*boot() {
			for (let key = 0; key < 20; key++) yield* ctx.drives[0]!.put(`program/${key}`, key);
		},
	}));
	const registry = registryOf(
		writer,
		service("client", [], () => ({})),
	);
	const plan = tinyPlan({ nodes: { n0: { services: ["program"] } }, story: [[100_000, "crash n0"]] }, registry);
	const stepper = new Stepper(
		new ProgramRecording(folder.file("run.quorate"), plan, "full", registry).finish(),
		{},
		registry,
	);
	const { step, previous } = await stepper.at({ atUs: 100_000 });
	expect(step).toMatchObject({ cause: { kind: "crash" }, after: null });
	expect(step?.lostWrites).toBeGreaterThan(0);
	expect((await stepper.at({ ...previous })).step).toMatchObject({
		cause: { kind: "disk", text: expect.stringContaining('put("19")') },
		lostWrites: 0,
	});
});

test("starts, crashes and errors are steps, and each step begins with the state that the previous one left", async () => {
	const story = [
		[150_000, "crash n1"],
		[260_000, "restart n1"],
		[350_000, 'ask c1 "explode"'],
	] as const;
	const stepper = new Stepper(record(programPlan({ story })));
	const steps = (await stepper.walkBack(1)).map(({ step }) => step).reverse();
	expect(steps.map((step) => [step?.cause.kind, step?.after && JSON.parse(step.after).sum, step?.error])).toEqual([
		["boot", 0, null],
		["message", 1, null],
		["crash", null, null],
		["boot", 0, null],
		["message", 3, null],
		["message", null, programError],
	]);
	expect(steps.map((step) => step?.before)).toEqual([null, ...steps.slice(0, -1).map((step) => step?.after)]);
	expect(stepper.replayCount).toBe(1);
});

test("a short history needs more replays, but gives the same steps", async () => {
	const location = record(programPlan({ story: [[150_000, "crash n1 for 200ms"]] }));
	const expected = await new Stepper(location).walkBack();
	expect(expected.map(({ position }) => position)).toEqual(expected.map((_, i) => expected.length - i));
	for (const options of [{ lookBackSteps: 2 }, { historyCharsMax: 8 }]) {
		const stepper = new Stepper(location, options);
		expect(await stepper.walkBack()).toEqual(expected);
		expect(stepper.replayCount).toBeGreaterThan(1);
	}
});

test("if inspections are slow, few are made, in short slices, and the states are the same", async () => {
	const location = record(programPlan({ untilUs: 10_000_000 }));
	let elapsedMs = 0;
	const program = programRegistry().get("program")!;
	const start: typeof program.start = (ctx, config) => {
		const started = program.start(ctx, config);
		const inspect = () => {
			elapsedMs += 100;
			return started.inspect!();
		};
		return { ...started, inspect };
	};
	const slow = new Stepper(
		location,
		{ nowMs: () => elapsedMs },
		new Map(programRegistry()).set("program", { ...program, start }),
	);
	const sliceEndsMs = [0];
	slow.yieldControl = async () => void sliceEndsMs.push(elapsedMs);
	const fast = new Stepper(location);
	let reply = await slow.at({ atUs: 9_990_000 });
	expect(reply.count).toBeGreaterThan(400);
	expect(elapsedMs).toBeLessThan(2_500);
	expect(Math.max(...sliceEndsMs.slice(1).map((endMs, index) => endMs - sliceEndsMs[index]!))).toBeLessThanOrEqual(400);
	expect(reply).toEqual(await fast.at({ atUs: 9_990_000 }));
	for (let count = 0; count < 12; count++) {
		const place = { ...reply.previous };
		reply = await slow.at(place);
		expect(reply).toEqual(await fast.at(place));
	}
});

test("the replay of a live run continues, with the commands given meanwhile", async () => {
	const recording = new ProgramRecording(folder.file("run.quorate"), programPlan());
	const stepper = new Stepper(recording.advance(150_000));
	expect(sums(await stepper.at({ atUs: 900_000 }))).toEqual([1, 1, 1]);
	recording.kernel.command("crash n2");
	stepper.location = recording.finish();
	expect(sums(await stepper.at({ atUs: 340_000 }))).toEqual([6, 6, null]);
	expect(stepper.replayCount).toBe(1);
});

test("a cancelled query leaves a replay that the next query continues", async () => {
	const stepper = new Stepper(record(programPlan({ untilUs: 5_000_000 })));
	await stepper.at({ atUs: 0 });
	stepper.yieldControl = () => Promise.reject(new QuorateError("cancelled", "Cancelled"));
	await expect(stepper.at({ atUs: 4_990_000 })).rejects.toMatchObject({ code: "cancelled" });
	stepper.yieldControl = async () => {};
	expect(sums(await stepper.at({ atUs: 4_990_000 }))).toEqual([1_225, 1_225, 1_225]);
	expect(stepper.replayCount).toBe(1);
});

test("a run that cannot be repeated has its steps, and states only until it diverges", async () => {
	const location = record();
	const stepper = new Stepper(location, {}, programRegistry("added"));
	expect(await stepper.at({ atUs: 140_000, node: 0 })).toMatchObject({
		stateProblem: "notRepeatable",
		states: [],
		step: { after: null, lines: ["adding 1"] },
	});
	expect(sums(await stepper.at({ atUs: 50_000 }))).toEqual([0, 0, 0]);
	const withoutService = new Map([...programRegistry()].filter(([name]) => name !== "program"));
	expect((await new Stepper(location, {}, withoutService).at({ atUs: 140_000 })).stateProblem).toBe("notRepeatable");
});

test("a lab with a service that may hang is never repeated", async () => {
	const registry = new Map(
		[...programRegistry()].map(([name, service]) => [name, { ...service, needsOwnThread: name === "client" }]),
	);
	const stepper = new Stepper(record(), {}, registry);
	expect(await stepper.at({ atUs: 140_000, node: 0 })).toMatchObject({
		stateProblem: "mayHang",
		step: { cause: { type: "add" } },
	});
	expect(stepper.replayCount).toBe(0);
});

test("a session of real processes has steps without states, and is never repeated", async () => {
	const stepper = new Stepper(record(programPlan({}, "process")));
	expect(await stepper.at({ atUs: 140_000, node: 0 })).toMatchObject({
		stateProblem: "process",
		count: 10,
		step: { cause: { type: "add" }, after: null },
	});
	expect(stepper.replayCount).toBe(0);
});

test("a session without timers still has the steps of messages, with states", async () => {
	const reply = await new Stepper(record(programPlan(), "messages")).at({ atUs: 340_000, node: 0 });
	expect(reply).toMatchObject({ count: 10, step: { before: '{"sum":3,"seen":[1,2],"ticks":1}' } });
});

test("a large state keeps its small fields, and the size of the others", () => {
	const json = toBoundedJson({ term: 3, log: Array(20_000).fill(1) });
	expect(JSON.parse(json)).toEqual({ term: 3, log: expect.stringMatching(/^\[1, .* more\] \(40001 characters\)$/) });
	const manyFields = Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [`field${i}`, i]));
	expect(toBoundedJson(manyFields).length).toBeLessThanOrEqual(stepJsonCharsMax);
});

test("filters and searches agree with reading every step", async () => {
	// `noop` changes nothing but `seen`; the crash and the restart change every field.
	const story = [
		[150_000, "ask c1 noop"],
		[320_000, "crash n2"],
		[420_000, "restart n2"],
	] as const;
	const location = record(programPlan({ story: story.map(([atUs, line]) => [atUs, line]) }));
	const stepper = new Stepper(location);
	const steps = (await stepper.walkBack()).flatMap(({ step }) => step ?? []).reverse();
	const placeOf = (step?: StepView) => (step === undefined ? null : { index: step.index, atUs: step.atUs });
	const has = ({ cause, sent }: StepView, type: string | null): boolean =>
		type === null || [cause, ...sent].some((message) => "type" in message && message.type === type);
	const textOf = (state: string | null, field: string | null) =>
		field === null ? state : JSON.stringify(JSON.parse(state ?? "{}")[field]);

	expect((await stepper.at({})).messageTypes).toEqual(["add", "add_ok", "gossip", "noop"]);
	for (const [node, messageType, field] of [
		[null, null, null],
		[null, "gossip", "sum"],
		[1, null, "sum"],
		[2, null, "ticks"],
		[1, "noop", "sum"],
		[0, "add_ok", null],
	] as const) {
		const selected = steps.filter((step) => (node ?? step.node) === step.node && has(step, messageType));
		const changing = selected.filter(({ before, after }) => textOf(before, field) !== textOf(after, field));
		const last = await stepper.at({ atUs: 1_000_000, node, messageType });
		expect([last.step, last.count, last.previous]).toEqual([
			selected.at(-1),
			selected.length,
			placeOf(selected.at(-2)),
		]);
		for (const from of [undefined, ...steps]) {
			const request = { from: placeOf(from), node, messageType, field };
			const index = from?.index ?? -1;
			const found = [
				await stepper.findChange(request),
				await stepper.findChange({ ...request, direction: "previous" }),
			];
			const expected = [changing.find((step) => step.index > index), changing.findLast((step) => step.index < index)];
			expect(found.map(({ step }) => step)).toEqual(expected.map(placeOf));
		}
	}
});

test("searches for changes share one replay, and find nothing in a run that cannot be repeated", async () => {
	const location = record();
	const stepper = new Stepper(location);
	await stepper.findChange({ field: "missing" });
	await stepper.findChange({ field: "ticks" });
	expect(stepper.replayCount).toBe(1);
	const other = new Stepper(location, {}, programRegistry("added"));
	expect(await other.findChange({ messageType: "gossip" })).toEqual({ step: null, stateProblem: "notRepeatable" });
});

async function readModuleStep(labText: string): Promise<StepReply> {
	const plan = compileLabText(serviceTables, withModule(labText, moduleVersion(1)), {});
	const location = new ProgramRecording(folder.file("run.quorate"), plan, "full", realRegistry).finish();
	const context = { log: () => logs.open(location), sliceEvents: 50, yieldControl: async () => {} };
	const steps = new ProgramSteps(plan, realRegistry);
	try {
		return stepReply.parse(await steps.query(context, { atUs: plan.untilUs, index: null, node: 1 }));
	} finally {
		steps.close();
	}
}

test("the step of a WebAssembly module has its messages and log lines, but no state", async () => {
	const reply = await readModuleStep(moduleLab());
	expect(reply).toMatchObject({ stateProblem: "wasm", states: [] });
	expect(reply.step).toMatchObject({
		cause: { kind: "message", type: "echo" },
		sent: [{ type: "echo_ok", fate: "delivered" }],
		lines: ["answered"],
		after: null,
	});
});

test("a script beside WebAssembly modules keeps its state", async () => {
	const lab = moduleLab().replace(
		"links:",
		"  - { name: other, services: [{ service: ./other.js }] }\nlinks:\n  - { between: [c1, other], latency: 1ms }",
	);
	const script = "export default (node) => node.show(() => ({ size: 1 }));";
	const reply = await readModuleStep(attachFiles(lab, new Map([["other.js", script]])));
	expect(reply).toMatchObject({ stateProblem: null, states: [{ node: 3, state: '{"size":1}' }] });
	expect(reply.step).toMatchObject({ node: 1, before: null, after: null });
});
