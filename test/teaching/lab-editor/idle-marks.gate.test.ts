/** Compares the editor's marks on nodes and links with the messages of real runs. */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findIdleParts } from "../../../src/lab-editor/advice/idle-parts.ts";
import { findNextSteps } from "../../../src/lab-editor/advice/next-steps.ts";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import type { LabEdit, PartKind } from "../../../src/lab-editor/model.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf, templateText } from "./editing.ts";
import { observeRequests } from "./request-traffic.ts";
import { pairOf } from "./traffic.ts";

const add = (part: PartKind): LabEdit => ({ kind: "addPart", part });
const parts: readonly LabEdit[] = [
	...(["client", "balancer", "server", "server", "backend", "group", "monitor"] as const).map(add),
	...(["database", "database", "raft", "switch", "switch", "region"] as const).map(add),
	...["cache", "queue"].map((service): LabEdit => ({ kind: "addServiceNode", service })),
];

const sketches = fc.record({
	additions: fc.array(fc.constantFrom(...parts), { minLength: 2, maxLength: 5 }),
	cables: fc.array(fc.tuple(fc.nat(99), fc.nat(99)), { minLength: 3, maxLength: 9 }),
});

/** Draws the cables that the editor accepts, and takes next steps only until the lab compiles. */
function build(additions: readonly LabEdit[], cables: readonly (readonly number[])[]): { text: string; plan: Plan } {
	let text = edit(templateText("empty"), add("client"), add("server"), ...additions);
	const names = outlineOf(text).vertices.map(({ name }) => name);
	for (const cable of cables) {
		const between = cable.map((end) => names[end % names.length]) as [string, string];
		const result = applyEdit(text, { kind: "connect", between }, catalogue);
		if (result.isApplied) text = result.text;
	}
	for (let presses = 0; ; presses++) {
		try {
			return { text, plan: labPlan("sketch", {}, text) };
		} catch (error) {
			const [step] = findNextSteps(outlineOf(text), catalogue);
			if (step === undefined || presses > 20) throw error;
			text = edit(text, step.edit);
		}
	}
}

const running = ({ nodes }: Plan, wanted: readonly string[]): readonly string[] =>
	nodes.filter(({ services }) => services.some(({ service }) => wanted.includes(service))).map(({ name }) => name);

function marksOf(text: string): { nodes: readonly string[]; links: readonly string[]; causes: readonly string[] } {
	const outline = outlineOf(text);
	const idle = findIdleParts(outline, catalogue);
	const links = outline.edges.filter(({ between }) => idle.ofLink(...between) !== undefined);
	return {
		nodes: outline.vertices.flatMap(({ name }) => (idle.ofNode(name) === undefined ? [] : name)),
		links: links.map(({ between }) => pairOf(...between)),
		causes: links.map(({ between }) => idle.ofLink(...between)?.cause ?? ""),
	};
}

test("a sketch has marks on exactly the nodes and links that its run's requests do not reach", async () => {
	const causes = new Set<string>();
	const property = fc.property(sketches, ({ additions, cables }) => {
		const { text, plan } = build(additions, cables);
		const clients = running(plan, ["crowd", "store-load", "db-client", "ping", "queue-worker"]);
		const traffic = observeRequests(plan, clients, 1_500_000);
		const marks = marksOf(text);
		const { vertices, edges } = outlineOf(text);
		const silentNodes = plan.nodes.map(({ name }) => name).filter((name) => !traffic.nodes.has(name));
		const silentLinks = edges.map(({ between }) => pairOf(...between)).filter((link) => !traffic.links.has(link));
		expect(silentNodes, text).toEqual(expect.arrayContaining([...marks.nodes]));
		expect(silentLinks, text).toEqual(expect.arrayContaining([...marks.links]));
		for (const cause of marks.causes) causes.add(cause);
		// Which server of a replicated database gets the requests is decided in the run, and changes after a fault.
		const replicas = ["store", "db-server"]
			.map((service) => running(plan, [service]))
			.filter(({ length }) => length > 1);
		const forwarders = vertices.filter(({ kind }) => kind !== "node").map(({ name }) => name);
		const standby = replicas.length === 0 ? [] : [...replicas.flat(), ...forwarders];
		const isCertain = (part: string): boolean => !part.split(" ").some((name) => standby.includes(name));
		expect(marks.nodes.filter(isCertain), text).toEqual(silentNodes.filter(isCertain));
		expect(marks.links.filter(isCertain), text).toEqual(silentLinks.filter(isCertain));
	});
	const numRuns = 60 * Number(process.env.QUORATE_SEEDS ?? 1);
	await fc.assert(property, { seed: 1, numRuns, endOnFailure: true });
	expect([...causes]).toEqual(
		expect.arrayContaining(["mismatch", "not-configured", "idle-sender", "faster-path", "dead-end"]),
	);
});

test.each(labIds)("no request of %s uses a marked node or link", (lab) => {
	const marks = marksOf(readFileSync(`resources/labs/${lab}/lab.yaml`, "utf8"));
	if (marks.nodes.length + marks.links.length === 0) return;
	const plan = labPlan(lab);
	const others = plan.nodes.map(({ name }) => name).filter((name) => !marks.nodes.includes(name));
	const traffic = observeRequests(plan, others, Math.min(plan.untilUs, 2_000_000));
	expect(marks.nodes.filter((name) => traffic.nodes.has(name))).toEqual([]);
	expect(marks.links.filter((link) => traffic.links.has(link))).toEqual([]);
});
