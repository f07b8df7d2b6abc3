import fc from "fast-check";
import { expect, test } from "vitest";
import {
	type FaultOffer,
	faultOffers,
	flattenOffers,
} from "../../../src/application/lab-editor/scenario/fault-offers.ts";
import type { TrackRow } from "../../../src/application/lab-editor/scenario/track.ts";
import { valueFieldOf } from "../../../src/application/lab-editor/scenario/value-field.ts";
import { LabEditing } from "../../../src/renderer/features/editor/state/lab-editing.ts";
import { ScenarioEditing, selectedRow } from "../../../src/renderer/features/editor/state/scenario-editing.ts";
import { type CommandKind, commandKinds, descriptors } from "../../../src/shared/command/command.ts";
import { resolveTemplate } from "../../../src/shared/command/command-resolution.ts";
import { parseRule } from "../../../src/shared/command/command-rule.ts";
import { labFileWordOf } from "../../../src/shared/command/link-properties.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { labPlan, labText } from "../../support/lab-run.ts";
import { catalogue, outlineOf } from "./editing.ts";
import { trackLab } from "./track-lab.ts";
import { trackOf } from "./track-truth.ts";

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

test("whatever is picked compiles, and means what was picked", () => {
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
	for (const [seed, offer] of offers.entries()) {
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
			if (offer.kind === "clockDrift" && names.slice(1).includes("all")) {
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
		fc.assert(property, { seed, numRuns: 2 * Number(process.env.QUORATE_SEEDS ?? 1) });
	}
});

test("a click on a region partitions it from the rest, and each box becomes a group", () => {
	const session = new Session();
	const { scenario, editing } = session;
	scenario.begin(offerOf("partition"));
	session.click("east");
	expect(session.row.line.written).toBe("1.8s partition {@east} {@west all} for 1.5s");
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
	["partition", "partition {leader of db-*} {@east @west all}"],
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
