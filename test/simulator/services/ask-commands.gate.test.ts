// Also runs under Wine.
/** Every `ask` command in docs/reference/os reaches its service, also on a node where another service comes first. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import type { ServiceDefinition } from "../../../src/core/node-api.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { runCluster } from "../../support/runs/cluster-run.ts";
import { fixedPlans } from "../../support/runs/fixed-plans.ts";
import { labPlan, reducedParameters, runPlan } from "../../support/runs/lab-run.ts";

const folder = new URL("../../../docs/reference/os/", import.meta.url);

/**
 * Usage lines such as `drain NODE`: from paragraphs that say "Commands (`ask`):", and from the first column of the
 * shell's table.
 */
const documented: readonly string[] = readdirSync(folder).flatMap((page) => {
	const text = readFileSync(new URL(page, folder), "utf8");
	const lists = [...text.matchAll(/\(`ask`\):([\s\S]*?)\n(?:\n|$)/g)].map(([, list]) => list);
	const table = /^\| command \| meaning \|\n([\s\S]*?)\n\n/m.exec(page === "shell.md" ? text : "")?.[1] ?? "";
	const cells = table.split("\n").map((row) => row.split("|")[1] ?? "");
	return [...[...lists, ...cells].join(" ").matchAll(/`([a-z][^`]*)`/g)].map(([, usage]) => usage as string);
});

const wordOf = (usage: string): string => usage.split(" ")[0] as string;
const examples: { readonly [placeholder: string]: string } = { N: "1", DRIVE: "9", JOB: "9", SIZE: "1KB" };
const exampleOf = (usage: string): string =>
	usage.replace(/ \[.*/, "").replace(/\b[A-Z]+\b/g, (placeholder) => examples[placeholder] ?? "x");

function answering(name: string, commands?: readonly string[]): ServiceDefinition {
	return {
		name,
		version: 1,
		names: [],
		configure: () => null,
		start: () => ({ ...(commands && { commands }), ask: (line) => `${name} got ${line}` }),
	};
}

/** No lab has a shell and a shop. */
function shopWithShell(): Plan {
	const plan = labPlan("shopping-cart");
	const shell = { service: "shell", config: null };
	const nodes = plan.nodes.map((node) =>
		node.services.some(({ service }) => service === "shoppers") ? { ...node, services: [shell] } : node,
	);
	return {
		...plan,
		nodes,
		checks: [],
		names: [...new Set([...plan.names, ...(registry.get("shell")?.names ?? [])])].sort(),
	};
}

/** The first node of each service that declares commands. */
function declaredCommands(
	plan: Plan,
): ReadonlyMap<string, { readonly node: string; readonly words: readonly string[] }> {
	const found = new Map<string, { readonly node: string; readonly words: readonly string[] }>();
	const recording = [...registry].map(([name, definition]): [string, ServiceDefinition] => [
		name,
		{
			...definition,
			start(ctx, config) {
				const service = definition.start(ctx, config);
				if (service.commands !== undefined && !found.has(name))
					found.set(name, { node: ctx.self.name, words: service.commands });
				return service;
			},
		},
	]);
	runPlan(plan, 1, { executor: new InlineExecutor(new Map(recording)), untilUs: 1 });
	return found;
}

test("the documented commands are those that services declare, and each one is answered in words", () => {
	const asked = new Set<string>();
	const drivesInFreePlay = labPlan("ten-thousand-drives", {
		freePlay: true,
		parameters: reducedParameters["ten-thousand-drives"],
	});
	const inFreePlay = [drivesInFreePlay, labPlan("which-came-first", { freePlay: true })];
	for (const plan of [...Object.values(fixedPlans).map((create) => create()), shopWithShell(), ...inFreePlay]) {
		const asks = [...declaredCommands(plan)].flatMap(([service, { node, words }]) => {
			expect(
				words.filter((word) => !documented.some((usage) => wordOf(usage) === word)),
				`undocumented commands of ${service}`,
			).toEqual([]);
			const usages = documented.filter((usage) => words.includes(wordOf(usage)) && !asked.has(`${service} ${usage}`));
			for (const usage of usages) asked.add(`${service} ${usage}`).add(usage);
			return usages.map((usage) => `ask ${node} "${exampleOf(usage)}"`);
		});
		if (asks.length === 0) continue;
		const nodes = plan.nodes.map((node) => ({
			...node,
			services: [{ service: "first", config: null }, ...node.services],
		}));
		const crowded = {
			...plan,
			nodes,
			story: asks.map((line, index) => ({ atUs: 1_500_000 + 10_000 * index, line })),
			untilUs: 3_500_000,
		};
		const list = new EventList(crowded);
		runPlan(crowded, 1, {
			executor: new InlineExecutor(new Map([...registry, ["first", answering("first")]])),
			observers: [list],
		});
		const answers = list.of("answered").map(({ body }) => String(body));
		expect(answers, asks.join("; ")).toHaveLength(asks.length);
		for (const answer of answers) expect(answer).not.toMatch(/^$|^first got|unknown command|\{"(asked|bytes)"/);
	}
	expect(documented.filter((usage) => !asked.has(usage))).toEqual([]);
});

test.each([
	["a prefix selects a service whose command another one shares", "b: status", "b got status"],
	["a shared command goes to the first service", "status", "a got status"],
	["an unknown command gets the commands of the other services", "sotp", "a got sotp\nb answers status, stop"],
])("%s", (_, line, answer) => {
	const definitions = [answering("a", ["status"]), answering("b", ["status", "stop"])];
	const { list } = runCluster(
		definitions,
		{ nodes: { n: { services: ["a", "b"] } }, story: [[1_000, `ask n "${line}"`]], untilUs: 2_000 },
		1,
	);
	expect(list.of("answered").map(({ body }) => body)).toEqual([answer]);
});
