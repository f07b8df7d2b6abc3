import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../../../test/support/tiny-plan.ts";
import { copiesFound, copyHeld, openingEnded } from "../../../os/files/fact-names.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { buildFileLocations, fileLocationFacts } from "./drawing-model.ts";

let index = 0;
const entry = (
	names: readonly string[],
	node: number,
	name: string,
	value: FactEntry["value"],
	key = "",
): FactEntry => ({
	node,
	name: names.indexOf(name),
	key,
	index: index++,
	atUs: 0,
	value,
});
const viewOf = (statuses: readonly string[]): ProjectionSnapshot =>
	({
		virtualUs: 1,
		nodes: statuses.map((status) => ({ status })),
		links: [],
		partition: null,
	}) as unknown as ProjectionSnapshot;
const services = (...names: string[]) => new Map(names.map((name) => [name, {} as never]));

describe("file locations", () => {
	const plan = {
		...tinyPlan(
			{
				nodes: {
					"texas-1": { region: 0, services: ["files-blocks"] },
					"tokyo-1": { region: 1, services: ["files-blocks"] },
					laptop: { services: ["shell"] },
				},
				regions: ["texas", "tokyo"],
				links: [],
			},
			services("files-blocks", "shell"),
		),
		names: [...fileLocationFacts],
	};
	const fact = (
		node: number,
		name: (typeof fileLocationFacts)[number],
		value: { readonly [field: string]: FactEntry["value"] },
	): FactEntry => entry(plan.names, node, name, value, String(value.key ?? ""));
	const replicaFact = (node: number): FactEntry =>
		fact(node, copyHeld, { key: "1-1/00/0", copy: 3, drive: 0, bytes: 9, isSynced: true });
	const line = (key: string, text: string, answer: string | null, ok = true): FactEntry =>
		fact(2, "shell.line", { key, line: text, answer, ok, span: 1 });
	const opened = (outcome: string): FactEntry =>
		fact(2, openingEnded, { call: "2", outcome, id: null, checksum: 0, lost: [] });
	const up = viewOf(["up", "up", "up"]);

	test("a crash takes a replica offline, and a wipe removes it", () => {
		const replicaStates = (facts: readonly FactEntry[], view = up): readonly string[] =>
			buildFileLocations({ plan, facts, view }).regions.flatMap(({ servers }) => servers.map(({ replica }) => replica));
		const both = [replicaFact(0), replicaFact(1)];
		expect(replicaStates(both)).toEqual(["available", "available"]);
		expect(replicaStates(both, viewOf(["down", "up", "up"]))).toEqual(["offline", "available"]);
		expect(replicaStates([...both, fact(0, copiesFound, { wiped: [true], copies: [] })])).toEqual([
			"none",
			"available",
		]);
	});

	test("a wiped server shows a destroyed replica only if it had one", () => {
		const hardware = { wiped: { firstUs: 1, lastUs: 1 } };
		const view = { ...up, nodes: up.nodes.map((node) => ({ ...node, hardware })) } as unknown as ProjectionSnapshot;
		const facts = [replicaFact(0), ...[0, 1].map((node) => fact(node, copiesFound, { wiped: [true], copies: [] }))];
		const { regions } = buildFileLocations({ plan, facts, view });
		expect(regions.map(({ servers }) => servers[0]?.replica)).toEqual(["destroyed", "none"]);
	});

	test.each([
		["no command", [], "none"],
		["a pending save", [line("1", "save a.jpg 1KB", null)], "saving"],
		["a save", [line("1", "save a.jpg 1KB", "saved")], "saved"],
		["an open", [line("1", "save a.jpg 1KB", "saved"), line("2", "open a.jpg", "1 KB")], "opened"],
		[
			"a lost file",
			[line("1", "save a.jpg 1KB", "saved"), line("2", "open a.jpg", "no", false), opened("lost")],
			"lost",
		],
		["an unanswered open", [line("2", "open a.jpg", "no", false), opened("unavailable")], "unavailable"],
	] as const)("reports the user's state after %s", (_, facts, state) => {
		expect(buildFileLocations({ plan, facts, view: up }).user).toMatchObject({ laptop: "laptop", state });
	});
});
