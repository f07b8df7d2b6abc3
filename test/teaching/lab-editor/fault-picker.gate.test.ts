import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { conditionKey, offeredConditions } from "../../../src/lab-editor/scenario/conditions.ts";
import { type FaultOffer, faultOffers, flattenOffers } from "../../../src/lab-editor/scenario/fault-offers.ts";
import type { TrackRow } from "../../../src/lab-editor/scenario/track.ts";
import { valueFieldOf } from "../../../src/lab-editor/scenario/value-field.ts";
import { LabEditing } from "../../../src/renderer/features/lab-editor/state/lab-editing.ts";
import { ScenarioEditing, selectedRow } from "../../../src/renderer/features/lab-editor/state/scenario-editing.ts";
import { type CommandKind, commandKinds, descriptors, repairKindOf } from "../../../src/shared/command/command.ts";
import { resolveTemplate } from "../../../src/shared/command/command-resolution.ts";
import { parseRule } from "../../../src/shared/command/command-rule.ts";
import { labFileWordOf } from "../../../src/shared/command/link-properties.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { seedCount } from "../../support/depth.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf } from "./editing.ts";
import { trackLab } from "./track-lab.ts";
import { controlEvents, trackOf } from "./track-truth.ts";

const { plan: drawnPlan } = trackOf(trackLab()).scenario;
const offers = faultOffers(drawnPlan).flatMap(({ items }) => flattenOffers(items));
const nodeNames = drawnPlan.nodes.map(({ name }) => name);
const links = outlineOf(trackLab()).edges.map(({ between }) => between);
const offerOf = (kind: CommandKind): FaultOffer => offers.find((offer) => offer.kind === kind) as FaultOffer;

class Session {
	readonly editing: LabEditing;
	readonly scenario: ScenarioEditing;

	constructor(text = trackLab()) {
		this.editing = new LabEditing(text, catalogue);
		this.scenario = new ScenarioEditing(this.editing);
	}

	get row(): TrackRow {
		return selectedRow(this.scenario.state) as TrackRow;
	}

	get lines(): readonly string[] {
		return this.scenario.state.track?.rows.map(({ line }) => line.written) ?? [];
	}

	get plan(): Plan {
		return labPlan("", {}, this.editing.document.text);
	}

	/** Adds a command for the node, or for the link between the regions. */
	add(offer: FaultOffer, node = "web-1"): void {
		this.scenario.begin(offer);
		if (descriptors[offer.kind].target !== "link") this.click(node);
		else this.editing.state.picker?.onPick({ kind: "link", links: [["east", "west"]] });
	}

	click(name: string): void {
		this.editing.state.picker?.onPick({ kind: nodeNames.includes(name) ? "node" : "region", names: [name] });
	}
}

test("every command that a user can give is offered", () => {
	expect(new Set(offers.map(({ kind }) => kind))).toEqual(
		new Set(commandKinds.filter((kind) => kind !== "halt" && kind !== "skip")),
	);
});

test("a fault that no node of the lab can have has no item", () => {
	const unavailable = faultOffers(trackOf(labText("leader-election")).scenario.plan).filter(
		({ items }) => items.length === 0,
	);
	expect(unavailable.map(({ kind }) => kind)).toEqual(["failRequests"]);
});

test("whatever is picked compiles, and means what was picked", async () => {
	const pick = fc.record({
		names: fc.shuffledSubarray(nodeNames, { minLength: 1, maxLength: nodeNames.length - 1 }),
		ends: fc.constantFrom(...links),
		atUs: fc.oneof(
			fc.nat(7_000_000),
			fc.nat(300).map((count) => count * 60_000_000),
		),
		durationUs: fc.option(fc.integer({ min: 1, max: 9_000_000 })),
		suggestion: fc.nat(),
	});
	for (const [seed, offer] of offers.filter(({ isReset }) => !isReset).entries()) {
		const { target, inverse, grammar } = descriptors[offer.kind];
		const property = fc.property(pick, ({ names: picked, ends, atUs, durationUs, suggestion }) => {
			// Only the web servers have a second drive.
			const names = offer.id === "failDrive1" ? ["web-2"] : picked;
			const session = new Session();
			const { scenario, editing } = session;
			scenario.begin(offer);
			if (target === "link") editing.state.picker?.onPick({ kind: "link", links: [ends] });
			else for (const name of names) session.click(name);
			// The clock of this node varies by itself, so a drift of it cannot end.
			if (offer.kind === "clockDrift" && names.includes("all") && session.row.durationUs !== null) {
				expect(scenario.perform({ kind: "setDuration", row: session.row, durationUs: null })).toBe("");
				session.click("all");
			}
			const canEnd = inverse !== null && !(offer.kind === "clockDrift" && names.includes("all"));
			expect(scenario.perform({ kind: "move", row: session.row, atUs })).toBe("");
			if (canEnd) expect(scenario.perform({ kind: "setDuration", row: session.row, durationUs })).toBe("");

			const plan = labPlan("", {}, editing.document.text);
			expect(plan.story.map((command) => command.atUs)).toEqual([atUs]);
			const rule = parseRule(plan.story[0]?.line ?? "", plan);
			expect(rule.durationUs).toBe(canEnd ? durationUs : null);
			expect(grammar.format(rule.template, plan).replace(/^\S+/, labFileWordOf)).toBe(offer.values);
			const indices = (selected: readonly string[]): number[] =>
				plan.nodes.flatMap(({ name }, node) => (selected.includes(name) ? [node] : []));
			const { vertexOf, linkBetween } = planIndexOf(plan);
			const expected = {
				nodes: { nodes: indices(names) },
				node: { node: vertexOf(names[0] ?? "") },
				groups: { groups: [indices(names), indices(nodeNames.filter((name) => !names.includes(name)))] },
				link: { link: linkBetween(vertexOf(ends[0]) ?? -1, vertexOf(ends[1]) ?? -1), direction: "both" },
				message: { from: vertexOf(names[0] ?? ""), sequence: 1 },
				none: {},
			}[target];
			expect(resolveTemplate(rule.template, plan, () => null)).toMatchObject([{ kind: offer.kind, ...expected }]);

			const field = valueFieldOf(rule.template, plan);
			const input = field?.isText ? 'say "a: b" # for 2s' : field?.suggestions[suggestion % field.suggestions.length];
			if (field === undefined || input === undefined) return;
			expect(scenario.perform({ kind: "setValues", row: session.row, values: field.toValues(input) })).toBe("");
			const { template } = parseRule(labPlan("", {}, editing.document.text).story[0]?.line ?? "", plan);
			expect(valueFieldOf(template, plan)?.input).toBe(input);
		});
		await fc.assert(property, { seed, numRuns: seedCount(1, 2) });
	}
});

test("a click on a region partitions it from the rest, and each box becomes a group", () => {
	const session = new Session();
	const { scenario, editing } = session;
	scenario.begin(offerOf("partition"));
	session.click("east");
	expect(session.row.line.written).toBe("1.8s partition {@east} {*} for 1.5s");
	editing.state.picker?.onEnclose?.(["web-1", "web-2"]);
	session.click("db-3");
	expect(editing.state.marks.groups).toEqual([
		["db-1", "db-2"],
		["disk", "all"],
		["db-3", "web-1", "web-2"],
	]);
	scenario.startPicking(null);
	session.click("all");
	expect(session.row.line.parts?.target).toBe("{db-1 db-2} {disk} {web-* db-3}");
});

test.each([
	["crash", "crash leader of db-*"],
	["cut", "cut leader of db-* *"],
	["partition", "partition {leader of db-*} {*}"],
] as const)("the leader is a target of %s", (kind, command) => {
	const session = new Session();
	session.scenario.begin(offerOf(kind));
	session.scenario.pick(["leader of db-*"]);
	expect(session.row.line.written).toBe(`1.8s ${command} for 1.5s`);
	expect(labPlan("", {}, session.editing.document.text).story).toHaveLength(1);
});

test("nodes whose names would read as the leader are not misread", () => {
	const text = trackLab()
		.replace("name: disk", "name: leader")
		.replaceAll(/\ball\b/g, "of")
		.replace("links:", "  - { name: witness, region: west, services: [{ service: web-server }] }\nlinks:");
	const { scenario } = new Session(text);
	scenario.begin(offerOf("crash"));
	scenario.pick(["leader", "of", "witness"]);
	const written = scenario.state.track?.scenario.lines.map(({ meaning }) => meaning?.template);
	expect(written).toMatchObject([{ nodes: [{ standing: null }, { standing: null }, { standing: null }] }]);
});

test("moving a fault with its repair is one undo step, and undoing a new fault closes its form", () => {
	const text = trackLab(["1s crash db-1", "2s restart db-1"]);
	const session = new Session(text);
	const { scenario, editing } = session;
	scenario.select(["scenario", 0]);
	scenario.apply({ kind: "move", row: session.row, atUs: 1_500_000 });
	expect(editing.document.text).toBe(trackLab(["1.5s crash db-1", "2.5s restart db-1"]));
	editing.document.undo();
	expect([editing.document.text, editing.state.canUndo]).toEqual([text, false]);
	scenario.begin(offerOf("pause"));
	session.click("db-2");
	expect(session.row.line.written).toBe("2.6s pause db-2 for 1.5s");
	editing.document.undo();
	expect([scenario.state.selected, editing.state.picker, editing.state.marks]).toEqual([null, null, {}]);
});

test("Esc leaves the text as it was while a fault has no target", () => {
	const { scenario, editing } = new Session();
	scenario.begin(offerOf("crash"));
	editing.setTool("select");
	expect([scenario.state.pending, editing.state.canUndo]).toEqual([null, false]);
});

describe("a repair that is added", () => {
	const repairOf = (kind: CommandKind): FaultOffer =>
		offers.find((offer) => offer.kind === kind && offer.isReset) ?? offerOf(repairKindOf(kind) ?? "heal");
	// A step of a clock has no repair, only another step.
	const faults = commandKinds.filter((kind) => descriptors[kind].inverse !== null && kind !== "clockStep");

	test.each([...faults.map((kind) => [kind, repairOf(kind)] as const), ["partition", offerOf("healAll")] as const])(
		"ends a fault of the kind %s at its own time, and not before",
		(kind, repair) => {
			const session = new Session();
			// This node's clock has a drift of its own.
			const node = kind === "clockDrift" ? "disk" : "web-1";
			session.add(offerOf(kind), node);
			session.add(repair, node);
			expect(session.row).toMatchObject({ isRepair: true, startUs: 3_300_000 });
			session.scenario.apply({ kind: "move", row: session.row, atUs: 5_000_000 });
			expect(session.scenario.state.track?.rows[0]?.spans).toEqual([
				{ fromUs: 1_800_000, toUs: 5_000_000, extent: "all" },
			]);
			const commands = controlEvents(session.plan, 1).filter((event) => event.kind.startsWith("command"));
			expect(new Set(commands.map((event) => `${event.kind} ${event.atUs}`))).toEqual(
				new Set(["commandApplied 1800000", "commandApplied 5000000"]),
			);
		},
	);

	test("leaves other faults alone, and is one undo step", () => {
		const lines = ["1s crash db-1 for 500ms", "2s crash db-1 for 1s", "2s crash db-2 for 2s"];
		const session = new Session(trackLab(lines));
		session.add(offerOf("restart"), "db-1");
		expect(session.lines).toEqual([lines[0], "2s crash db-1", lines[2], "3s restart db-1"]);
		session.editing.document.undo();
		expect(session.lines).toEqual(lines);
	});

	test("replaces a duration only when it has all nodes of the fault", () => {
		const session = new Session(trackLab(["1s pause db-1 db-2 for 2s"]));
		session.add(offerOf("resume"), "db-1");
		expect(session.lines).toEqual(["1s pause db-1 db-2 for 2s", "2s resume db-1"]);
		session.click("db-2");
		expect(session.lines).toEqual(["1s pause db-1 db-2", "2s resume db-1 db-2"]);
	});

	test("is refused for the leader after a fault of the leader", () => {
		const session = new Session(trackLab(["1s crash leader of db-* for 2s"]));
		session.scenario.begin(offerOf("restart"));
		session.scenario.pick(["leader of db-*"]);
		expect([session.lines.length, session.scenario.state.refusal]).toEqual([1, expect.stringContaining("duration")]);
	});
});

test("all other nodes stay in the second group when nodes are added, renamed and removed", () => {
	const session = new Session();
	session.add(offerOf("partition"), "db-1");
	session.click("db-2");
	const text = edit(
		session.editing.document.text,
		{ kind: "setCount", path: ["nodes", 0], count: 5 },
		{ kind: "rename", path: ["nodes", 0], name: "raft" },
		{ kind: "addPart", part: "server", region: "west" },
		{ kind: "removeVertex", name: "raft-3" },
		{ kind: "removeVertex", name: "raft-1" },
	);
	const plan = labPlan("", {}, text);
	const names = plan.nodes.map(({ name }) => name);
	const groups = controlEvents(plan, 1).find(({ kind }) => kind === "networkPartitioned")?.body as number[][];
	expect(names).toContain("raft-5");
	expect(groups.map((group) => group.map((node) => names[node]))).toEqual([
		["raft-2"],
		names.filter((name) => name !== "raft-2"),
	]);
});

test("a partition that names all its nodes can be given the group of all others", () => {
	const session = new Session(trackLab(["1s partition {db-1} {db-2 db-3}"]));
	session.scenario.select(["scenario", 0]);
	session.scenario.pick(["*"], 1);
	expect(session.lines).toEqual(["1s partition {db-1} {*}"]);
});

describe("the timing of a picked fault", () => {
	const crashTimes = ({ plan }: Session): readonly number[] =>
		controlEvents(plan, 1).flatMap(({ kind, atUs }) => (kind === "nodeCrashed" ? [atUs] : []));
	const kinds = ["once", "every", "trigger", "hidden"] as const;

	test.each(kinds.flatMap((from) => kinds.map((to) => [from, to] as const)))("changes from %s to %s", (from, to) => {
		const session = new Session();
		session.add(offerOf("slowDisk"));
		for (const timing of [from, to])
			expect(session.scenario.perform({ kind: "switchTiming", row: session.row, timing })).toBe("");
		session.scenario.pick(["db-1"]);
		const { story, hiddenFaults = [] } = session.plan;
		expect([session.row.timing?.kind, hiddenFaults.length]).toEqual([to, Number(to === "hidden")]);
		expect([...story, ...hiddenFaults]).toMatchObject([
			{ line: expect.stringMatching(/slow disks db-1 web-1 \d+x for /) },
		]);
	});

	test("repeats at the period and as often as the form says", () => {
		const session = new Session();
		session.add(offerOf("crash"));
		session.scenario.apply({ kind: "switchTiming", row: session.row, timing: "every" });
		expect(crashTimes(session)).toEqual([1_800_000, 3_200_000, 4_600_000]);
		const timing = { kind: "every", periodUs: 2_000_000, count: 2, fromUs: null, toUs: null } as const;
		session.scenario.apply({ kind: "setTiming", row: session.row, timing });
		expect(crashTimes(session)).toEqual([1_800_000, 3_800_000]);
	});

	test("waits for its condition, and then for its delay", () => {
		const session = new Session(trackLab(["1s crash db-1"]));
		session.add(offerOf("crash"));
		const timing = { kind: "trigger", condition: "crashes >= 1", isRepeated: false, delayUs: 250_000 } as const;
		session.scenario.apply({ kind: "switchTiming", row: session.row, timing: "trigger" });
		session.scenario.apply({ kind: "setTiming", row: session.row, timing });
		expect([session.row.timing, crashTimes(session)]).toEqual([timing, [1_000_000, 1_250_000]]);
	});

	test("can be any offered condition, each of which the form recognises again", () => {
		const conditions = offeredConditions(drawnPlan, catalogue).map(({ condition }) => condition);
		expect(new Set(conditions.map(conditionKey)).size).toBe(conditions.length);
		const text = trackLab(conditions.map((condition) => `when ${condition} then crash web-1`));
		expect(labPlan("", {}, text).story).toHaveLength(conditions.length);
		expect(trackOf(text).rows.map(({ timing }) => timing)).toMatchObject(
			conditions.map((condition) => ({ condition })),
		);
	});

	test("crashes the first leader just after its election, by default", () => {
		const session = new Session();
		session.scenario.begin(offerOf("crash"));
		session.scenario.pick(["leader of db-*"]);
		session.scenario.apply({ kind: "switchTiming", row: session.row, timing: "trigger" });
		expect(crashTimes(session)).toHaveLength(1);
	});
});

test.each<[string, (session: Session) => void, string]>([
	["a node", ({ editing }) => editing.selectNodes(["disk"]), "name: disk"],
	["several nodes", ({ editing }) => editing.selectNodes(["db-2", "db-3"]), "count: 3"],
	["a link", ({ editing }) => editing.selectPath(["links", 1]), "[all, web-*]"],
	["a fault and its repair", ({ scenario }) => scenario.select(["scenario", 0]), "web-2"],
	["a fault that is being picked", (session) => session.add(offerOf("pause")), "pause"],
	["a check", ({ editing }) => editing.selectPath(["checks", 0]), "calm"],
	["a parameter", ({ editing }) => editing.selectPath(["parameters", 1]), "name: start"],
])("Delete removes %s, and then nothing more", (_, select, written) => {
	const check = "checks:\n  - { id: calm, expression: crashes <= 1, shows: Calm. }\n";
	const session = new Session(trackLab(["1s crash web-2", "2s restart web-2"], check));
	const { editing, scenario } = session;
	select(session);
	expect(editing.state.text).toContain(written);
	scenario.removeSelection();
	const { text } = editing.state;
	expect(text).not.toContain(written);
	scenario.removeSelection();
	expect(editing.state).toMatchObject({ text, tool: "select", picker: null });
});
