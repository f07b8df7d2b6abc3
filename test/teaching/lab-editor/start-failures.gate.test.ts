/** Compares the warnings about a service that cannot start with what the kernel does, for every service. */
import { expect, test } from "vitest";
import type { ServiceDefinition } from "../../../src/core/node-api.ts";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { registry } from "../../../src/os/registry.ts";
import { namesNodes } from "../../../src/shared/lab/service-calls.ts";
import { runPlan } from "../../support/runs/lab-run.ts";

interface Setup {
	readonly drives?: number;
	readonly region?: string;
	readonly config?: object;
}

/** Two of each, because some clusters do not compile with one member. */
const copies = [1, 2];

/** Default settings, except for those that must name a node. */
function entryOf({ name, settings = [] }: ServiceDefinition, config: object = {}): object {
	const targets = settings.filter((setting) => namesNodes(setting) && (setting.isRequired || "default" in setting));
	return { service: name, config: { ...Object.fromEntries(targets.map(({ key }) => [key, "other"])), ...config } };
}

/** The service beside the services that it requires. */
function labOf(service: ServiceDefinition, { drives = 1, region, config }: Setup): string {
	const helpers = (service.needs?.requires ?? []).flatMap(({ service: name }) =>
		name === service.name ? [] : (registry.get(name) ?? []),
	);
	const nodes = [
		...copies.map((copy) => ({ name: `own-${copy}`, disk: { drives }, services: [entryOf(service, config)] })),
		...helpers.flatMap((helper) =>
			(helper.needs?.isCluster ? copies : [1]).map((copy) => ({
				name: `${helper.name}-${copy}`,
				services: [entryOf(helper)],
			})),
		),
		{ name: "other", region },
	];
	const links = [{ between: [nodes.map(({ name }) => name), nodes.map(({ name }) => name)], latency: "1ms" }];
	const regions = region === undefined ? undefined : [{ name: region }];
	return JSON.stringify({ id: "a", title: "a", shows: "a", duration: "20ms", regions, nodes, links });
}

function outcomeOf(text: string): { readonly isWarned: boolean; readonly hasFailed: boolean } {
	const { plan, problems } = checkLab({ text, services: registry.values() });
	if (plan === undefined) throw new Error(`the lab does not compile: ${problems[0]?.message}`);
	return {
		isWarned: problems.some(({ message }) => message.endsWith("stops its node with a program error")),
		hasFailed: runPlan(plan, 1).failed.length > 0,
	};
}

const offered = [...registry.values()].filter(({ category }) => category !== "internal");

test.each(offered)("$name gets a warning exactly if it cannot start", (service) => {
	for (const setup of [{ region: "ohio" }, { region: "ohio", drives: 0 }, {}]) {
		const { isWarned, hasFailed } = outcomeOf(labOf(service, setup));
		expect(isWarned, JSON.stringify(setup)).toBe(hasFailed);
	}
});

test.each([
	{ setup: {}, fails: true },
	{ setup: { region: "atlantis" }, fails: true },
	{ setup: { region: "ohio" }, fails: false },
	{ setup: { config: { choose: "any" } }, fails: false },
])("a name service needs known regions to find the nearest server: $setup", ({ setup, fails }) => {
	const text = labOf(registry.get("name-service") as ServiceDefinition, setup);
	expect(outcomeOf(text)).toEqual({ isWarned: fails, hasFailed: fails });
});

test.each([
	{ setup: { drives: 1 }, fails: true },
	{ setup: { drives: 2 }, fails: false },
	{ setup: { drives: 2, config: { spares: 1 } }, fails: true },
])("three copies need three drives on two nodes: $setup", ({ setup, fails }) => {
	const text = labOf(registry.get("drives") as ServiceDefinition, setup);
	expect(outcomeOf(text)).toEqual({ isWarned: fails, hasFailed: fails });
});
