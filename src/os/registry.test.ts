/** The parts of a descriptor that the type checker cannot compare with the service's definition. */

import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import { TurningPointFold } from "../shared/account/turning-point-fold.ts";
import type { PlainValue } from "../shared/codec.ts";
import type { WorkDeclaration } from "../shared/health/work.ts";
import type { Narration } from "../shared/narration/narration.ts";
import { serviceProfiles as windowProfiles } from "./profiles.ts";
import { descriptors, serviceProfiles, serviceTables } from "./registry.ts";

const { faultModels, registry } = serviceTables;
const services = descriptors.flatMap((descriptor) => Object.entries(descriptor.services));

/** Settings with which a service declares the optional names that its narrator or profile reads. */
const optionalFeatures: { readonly [service: string]: PlainValue } = {
	pair: { clock: "time-of-day" },
	"web-server": { calls: "b" },
	shell: { unix: "on" },
	jobs: { placement: "assigned" },
	program: { showsReports: true },
};

const declaredNames = (service: string): readonly string[] => {
	const { names = [], optionalNames } = registry.get(service) ?? {};
	const config = optionalFeatures[service];
	return [...names, ...(config === undefined ? [] : (optionalNames?.(config) ?? []))];
};

test("every service is described once, under the name of its definition", () => {
	expect(services.map(([, { definition }]) => definition.name)).toEqual([...registry.keys()]);
});

test("the window has the profile of every service", () => {
	expect(windowProfiles).toEqual(serviceProfiles);
	expect([...registry.values()]).toMatchObject(serviceProfiles);
});

test("every invariant has one fault model", () => {
	const invariants = [...registry.values()].flatMap((service) => service.invariants ?? []).map(({ name }) => name);
	const modelled = descriptors.flatMap((descriptor) => Object.keys(descriptor.faultModels));
	expect(modelled.sort()).toEqual([...new Set(invariants)].sort());
});

test.each([...registry.keys()])(
	"the narrator and the work of %s read only names that a service declares",
	(service) => {
		const declared = new Set([...registry.keys()].flatMap(declaredNames));
		const subscribed: string[] = [];
		const record = (name: string): void => void subscribed.push(name);
		const recorders = { onFact: record, onSpanStart: record, onSpan: record, onMeasured: record, onSent: record };
		const start = (run: Narration): void => serviceTables.narrators.get(service)?.start({ ...run, ...recorders });
		const declare: WorkDeclaration = (run, openBook) =>
			serviceTables.work.get(service)?.({ ...run, ...recorders }, openBook);
		new TurningPointFold(tinyPlan({ nodes: { a: { services: [service] } } }, registry), {
			narrators: new Map([[service, { start }]]),
			work: new Map([[service, declare]]),
		});
		expect(subscribed.filter((name) => !declared.has(name))).toEqual([]);
	},
);

describe.each([...registry.values()])("the profile of $name", (service) => {
	const { spans = [], measurements = [], milestones = [] } = service.measures;

	test("mentions only names that the service declares", () => {
		const names = [
			...[...spans, ...measurements].map(({ name }) => name),
			...milestones.map(({ name }) => name.split(" with ")[0]),
			...Object.values(service.roleFacts ?? {}).flat(),
		];
		expect(names.filter((name) => name === undefined || !declaredNames(service.name).includes(name))).toEqual([]);
		if (service.serverSetting === undefined) return;
		expect(service.settings?.map(({ key }) => key)).toContain(service.serverSetting.key);
		expect(service.serverSetting.services.filter((name) => !registry.has(name))).toEqual([]);
	});

	test("has a recipe that runs it, unless it is internal", () => {
		const running = service.recipe?.members.flatMap((member) => member.services.map((entry) => entry.service)) ?? [];
		expect(running.includes(service.name)).toBe(service.category !== "internal");
	});

	test("has a recipe that refers only to its own members, and to known services and invariants", () => {
		if (service.recipe === null) return;
		const { members, main, links = [], checks } = service.recipe;
		const placeholders = [...JSON.stringify([members, checks]).matchAll(/<([a-z-]+)>/g)].map(([, stem]) => stem);
		const unknown = [
			...[main, ...links.flat(), ...placeholders].filter((name) => !members.some(({ stem }) => stem === name)),
			...members
				.flatMap((member) => member.services.map((entry) => entry.service))
				.filter((name) => !registry.has(name)),
			...checks
				.flatMap(({ expression }) => /^holds (.*)/.exec(expression)?.[1] ?? [])
				.filter((name) => !faultModels.has(name)),
		];
		expect(unknown).toEqual([]);
	});

	test("says which of its settings are workload if it makes requests, and names only its own", () => {
		const { workloadSettings, settings = [], category } = service;
		if (category !== "internal" && spans.some(({ isRequest }) => isRequest)) expect(workloadSettings).toBeDefined();
		if (typeof workloadSettings === "object")
			expect(settings.map(({ key }) => key)).toEqual(expect.arrayContaining([...workloadSettings]));
	});

	test("shares no request span with another service", () => {
		for (const span of spans.filter(({ isRequest }) => isRequest)) {
			const owners = [...registry.values()].filter(({ names }) => names.includes(span.name));
			expect(owners.map(({ name }) => name).filter((name) => name !== service.name)).toEqual([]);
		}
	});
});
