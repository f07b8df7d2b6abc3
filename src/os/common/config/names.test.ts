import { expect, test } from "vitest";
import { labIds, labPlan } from "../../../../test/support/runs/lab-run.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import type { ServiceInfo } from "../../../shared/lab/services.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { registry } from "../../registry.ts";

type Config = { readonly [key: string]: PlainValue };

/** Films and the name of their servers are settings of one service that other services refer to. */
const namedElsewhere = ["movies", "movie", "cartoon"];

/** The configuration with a wrong letter in one name, once for each key that contains a name. */
function* misspelt(config: Config, plan: Plan): Generator<readonly [key: string, config: Config]> {
	const isName = (value: unknown): value is string =>
		typeof value === "string" &&
		(/^role:|\*/.test(value) || namedElsewhere.includes(value) || plan.nodes.some(({ name }) => name === value));
	for (const [key, value] of Object.entries(config)) {
		if (isName(value)) yield [key, { ...config, [key]: `${value}q` }];
		if (Array.isArray(value) && value.some(isName)) yield [key, { ...config, [key]: value.map((item) => `${item}q`) }];
		const inner = typeof value === "object" && value !== null && !Array.isArray(value) ? Object.entries(value) : [];
		if (inner.some(([name]) => isName(name)))
			yield [
				key,
				{ ...config, [key]: Object.fromEntries(inner.map(([name, item]) => [`${name}q`, item as PlainValue])) },
			];
	}
}

test("every service refuses names that are not in the lab", () => {
	const accepted = new Set<string>();
	const refused = new Set<string>();
	for (const plan of labIds.map((lab) => labPlan(lab))) {
		const roles = new Set<string>();
		for (const { name: self, role, services } of plan.nodes) {
			// The nodes of a role have the same settings.
			if (roles.has(role)) continue;
			roles.add(role);
			for (const { service, config } of services) {
				const lab = { self, nodes: plan.nodes, untilUs: plan.untilUs, remark: () => {} };
				const definition: ServiceInfo | undefined = registry.get(service);
				const configure = (wrong: PlainValue) => definition?.configure(wrong, lab);
				expect(() => configure(config)).not.toThrow();
				for (const [key, wrong] of misspelt((config ?? {}) as Config, plan)) {
					const setting = `${service}.${key}`;
					if (accepted.has(setting) || refused.has(setting)) continue;
					try {
						configure(wrong);
						accepted.add(setting);
					} catch {
						refused.add(setting);
					}
				}
			}
		}
	}
	// These two settings define the names.
	expect([...accepted].sort()).toEqual(["name-service.name", "origin.films"]);
	expect([...refused]).toEqual(
		expect.arrayContaining(["crowd.target", "balancer.servers", "audience.films", "name-service.servers"]),
	);
});
