import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import type { LabEdit, PartKind } from "../../../src/lab-editor/model.ts";
import { registry } from "../../../src/os/registry.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { edit, outlineOf, templateText } from "./editing.ts";

const parts: readonly PartKind[] = ["client", "balancer", "balancer", "balancer", "server", "server", "server"];
const unlinked = edit(templateText("empty"), ...parts.map((part): LabEdit => ({ kind: "addPart", part })));
const [client, left, front, right, ...servers] = outlineOf(unlinked).vertices.map(({ name }) => name);
const links = [
	[client, front],
	[front, left],
	[front, right],
	[left, servers[0]],
	[left, servers[1]],
	[right, servers[2]],
] as [string, string][];

test("tiers that are drawn in any order send requests down every link, without a warning", async () => {
	const property = fc.property(fc.shuffledSubarray(links, { minLength: links.length }), (order) => {
		const text = edit(unlinked, ...order.map((between): LabEdit => ({ kind: "connect", between })));
		expect(checkLab({ text, services: registry.values() }).problems).toEqual([]);
		const plan = labPlan("tiers", {}, text);
		const list = new EventList(plan);
		runPlan(plan, 1, { untilUs: 300_000, observers: [list] });
		const requests = list
			.of("messageSent")
			.filter(({ fields, body }) => fields.name === "http.request" && "path" in (body as object));
		expect(new Set(requests.map(({ node, fields }) => `${node} ${fields.to}`))).toEqual(
			new Set(links.map((link) => link.join(" "))),
		);
	});
	await fc.assert(property, { seed: 53, numRuns: 25 * Number(process.env.QUORATE_SEEDS ?? 1) });
});

test("servers that the user has named stay", () => {
	const drawn = edit(unlinked, ...links.map((between): LabEdit => ({ kind: "connect", between })));
	const changed = drawn.replace(new RegExp(`\\[ ?${left}, ${right} ?\\]|- ${left}\\s+- ${right}\\b`), `[${right}]`);
	expect(changed).not.toBe(drawn);
	const { nodes } = labPlan("tiers", {}, edit(changed, { kind: "connect", between: [right!, servers[0]!] }));
	expect(nodes.find(({ name }) => name === front)?.services[0]?.config).toEqual({ servers: [right] });
});
