/** Two services on one node that handle the same message. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { ServiceDefinition } from "../../../src/core/node-api.ts";
import { registry } from "../../../src/os/registry.ts";
import { compileLab } from "../../../src/shared/lab/compile.ts";
import { findConflicts } from "../../../src/shared/lab/service-calls.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";

const lab = `id: twice
title: Twice
shows: Both services answer pings.
duration: 1s
nodes:
  - { name: "host-{n}", count: 2, services: [{ service: ping }, { service: echo }] }
links:
  - { between: [host-1, host-2], latency: 1ms }
`;

test("the compiler warns once for a group that runs ping and echo", () => {
	expect(compileLab({ text: lab, fileName: "lab.yaml", services: registry.values() }).warnings).toEqual([
		"lab.yaml:6:76: host-1 will crash when it starts, because ping and echo both answer ping.echo; " +
			"remove one of them, or move it to another node",
	]);
});

test("of the services in the built-in labs, exactly those with a common handler conflict", () => {
	const handled = new Map<string, ReadonlySet<string>>();
	const spy = (definition: ServiceDefinition): ServiceDefinition => ({
		...definition,
		start(ctx, config) {
			const service = definition.start(ctx, config);
			const known = handled.get(definition.name) ?? [];
			handled.set(definition.name, new Set([...known, ...Object.keys(service.on ?? {})]));
			return service;
		},
	});
	const spies = new Map([...registry].map(([name, definition]) => [name, spy(definition)]));
	for (const id of labIds) {
		const kernel = new Kernel({ plan: labPlan(id), seed: 1, executor: new InlineExecutor(spies) });
		kernel.advance({ untilUs: 1 });
		kernel.close();
	}
	expect(handled.size).toBeGreaterThan(40);

	const pairs = [...handled.keys()].flatMap((first, index, all) =>
		all.slice(index + 1).map((second) => [first, second]),
	);
	const nodes = pairs.map((pair) => ({
		name: pair.join(" and "),
		role: "server",
		services: pair.map((service) => ({ service, config: {} })),
	}));
	const sharesHandler = ([first = "", second = ""]: readonly string[]): boolean =>
		[...(handled.get(first) ?? [])].some((message) => handled.get(second)?.has(message));
	const found = new Set(findConflicts(nodes, [...registry.values()]).map(({ node }) => node));
	expect([...found]).toEqual(pairs.filter(sharesHandler).map((pair) => pair.join(" and ")));
});
