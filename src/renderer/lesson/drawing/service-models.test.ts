/** Tests the view models of the carts, files and pair lesson drawings. */
import { describe, expect, test } from "vitest";
import { labPlan } from "../../../../test/support/lab-run.ts";
import { tinyPlan } from "../../../../test/support/tiny-plan.ts";
import { cartAnswered, cartKept, cartShelf } from "../../../os/carts/fact-names.ts";
import { copiesFound, copyHeld, openingEnded } from "../../../os/files/fact-names.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import type { ProjectionSnapshot } from "../../../shared/projection/snapshot.ts";
import { cartFacts } from "../../views/carts/model.ts";
import { buildShopModel } from "./carts-model.ts";
import { buildFileLocations, fileLocationFacts } from "./file-locations.ts";
import { buildPairModel } from "./pair-model.ts";

let index = 0;
const entry = (names: readonly string[], node: number, name: string, value: FactEntry["value"], key = ""): FactEntry => ({
	node,
	name: names.indexOf(name),
	key,
	index: index++,
	atUs: 0,
	value,
});
const viewOf = (statuses: readonly string[]): ProjectionSnapshot =>
	({ virtualUs: 1, nodes: statuses.map((status) => ({ status })) }) as unknown as ProjectionSnapshot;
const services = (...names: string[]) => new Map(names.map((name) => [name, {} as never]));

describe("shop model", () => {
	const plan = {
		...tinyPlan(
			{
				nodes: { "web-1": { services: ["cart-server"] }, "web-2": { services: ["cart-server"] }, db: { services: ["store"] }, shoppers: { services: [] } },
				links: [],
			},
			services("cart-server", "store"),
		),
		names: [...cartFacts],
	};
	const fact = (node: number, name: (typeof cartFacts)[number], value: FactEntry["value"], key = ""): FactEntry => entry(plan.names, node, name, value, key);

	test("shows a cart on its current server with its losses, and as gone on the crashed one", () => {
		const shelves = [fact(0, cartShelf, { where: "memory" }), fact(1, cartShelf, { where: "memory" })];
		const before = fact(1, cartKept, { items: ["lamp", "kite"] }, "shoppers-4");
		const after = fact(0, cartKept, { items: ["globe"] }, "shoppers-4");
		const answer = fact(3, cartAnswered, { items: ["globe"], lost: ["lamp", "kite"], by: "web-1" }, "shoppers-4");
		const model = buildShopModel({ plan, facts: [...shelves, before, after, answer], view: viewOf(["up", "down", "up", "up"]) });
		expect(model).toMatchObject({ database: null, affectedCustomers: 1, lostItems: 2 });
		expect(model.servers.map(({ name, status, carts }) => ({ name, status, carts }))).toEqual([
			{ name: "web-1", status: "up", carts: [{ number: "4", items: 1, lost: 2, isGone: false, index: answer.index }] },
			{ name: "web-2", status: "down", carts: [{ number: "4", items: 2, lost: 0, isGone: true, index: answer.index }] },
		]);
	});

	test("shows the database if it stores the carts", () => {
		const facts = [fact(0, cartShelf, { where: "database" }), fact(1, cartKept, { items: ["lamp"] }, "shoppers-1")];
		const { servers, database } = buildShopModel({ plan, facts, view: undefined });
		expect(servers.flatMap(({ carts }) => carts)).toEqual([]);
		expect(database).toMatchObject({ nodes: [{ name: "db", status: "up" }], carts: [{ number: "1", items: 1, lost: 0 }] });
	});
});

describe("file locations", () => {
	const plan = {
		...tinyPlan(
			{
				nodes: { "texas-1": { region: 0, services: ["files-blocks"] }, "tokyo-1": { region: 1, services: ["files-blocks"] }, laptop: { services: ["shell"] } },
				regions: ["texas", "tokyo"],
				links: [],
			},
			services("files-blocks", "shell"),
		),
		names: [...fileLocationFacts],
	};
	const fact = (node: number, name: (typeof fileLocationFacts)[number], value: { readonly [field: string]: FactEntry["value"] }): FactEntry =>
		entry(plan.names, node, name, value, String(value.key ?? ""));
	const held = (node: number): FactEntry => fact(node, copyHeld, { key: "1-1/00/0", copy: 3, drive: 0, bytes: 9 });
	const line = (key: string, text: string, answer: string | null, ok = true): FactEntry => fact(2, "shell.line", { key, line: text, answer, ok, span: 1 });
	const up = viewOf(["up", "up", "up"]);

	test("counts replicas only on running servers that still hold them", () => {
		const copiesOf = (facts: readonly FactEntry[], view = up): readonly boolean[] =>
			buildFileLocations({ plan, facts, view }).regions.flatMap(({ servers }) => servers.map(({ hasCopy }) => hasCopy));
		const both = [held(0), held(1)];
		expect(copiesOf(both)).toEqual([true, true]);
		expect(copiesOf(both, viewOf(["down", "up", "up"]))).toEqual([false, true]);
		expect(copiesOf([...both, fact(0, copiesFound, { wiped: [true], copies: [] })])).toEqual([false, true]);
	});

	test.each([
		["no command", [], "none"],
		["a pending save", [line("1", "save a.jpg 1KB", null)], "saving"],
		["a save", [line("1", "save a.jpg 1KB", "saved")], "saved"],
		["an open", [line("1", "save a.jpg 1KB", "saved"), line("2", "open a.jpg", "1 KB")], "opened"],
		["a lost file", [line("1", "save a.jpg 1KB", "saved"), line("2", "open a.jpg", "no", false), fact(2, openingEnded, { outcome: "lost" })], "lost"],
		["an unanswered open", [line("2", "open a.jpg", "no", false), fact(2, openingEnded, { outcome: "unavailable" })], "unavailable"],
	] as const)("reports the user's state after %s", (_, facts, state) => {
		expect(buildFileLocations({ plan, facts, view: up }).user).toMatchObject({ laptop: "laptop", state });
	});
});

test("the link between servers in different partition groups is shown as cut", () => {
	const plan = labPlan("split-brain", { variant: "no-faults" });
	const connected = {
		virtualUs: 1,
		nodes: plan.nodes.map(() => ({ status: "up" })),
		links: plan.links.map(() => ({ forward: "up", backward: "up" })),
		partition: null,
	} as unknown as ProjectionSnapshot;
	const first = plan.nodes.findIndex(({ name }) => name === "server-1");
	const partition = [[first], plan.nodes.flatMap((_, node) => (node === first ? [] : [node]))];
	const statusIn = (view: ProjectionSnapshot): string => buildPairModel({ plan, facts: [], view, selected: null, isHidden: () => false }).linkStatus;
	expect([statusIn(connected), statusIn({ ...connected, partition })]).toEqual(["up", "cut"]);
});
