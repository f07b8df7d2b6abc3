import { expect, test } from "vitest";
import { databasePlan, nodeWith } from "../../../test/support/services/database-run.ts";
import { serviceTables } from "../../os/registry.ts";
import type { ConfigMap } from "../../shared/lab/settings.ts";
import { actionOf, configWithDefaults } from "./unsafe-settings.ts";

const { faultModels, protectiveSettings, registry, unsafeSettings } = serviceTables;
const declared = [...unsafeSettings].flatMap(([service, settings]) =>
	settings.map((setting) => ({ service, ...setting })),
);
const protections = [...protectiveSettings].flatMap(([service, settings]) =>
	settings.map((setting) => ({ service, ...setting })),
);

/** Some settings matter only beside these, or in a lab with a queue's worker. */
const contexts: { readonly [service: string]: ConfigMap } = {
	"web-server": { database: "primary", cache: "cache", retries: 1, pool: 8, concurrency: 0 },
	cache: { staleLimit: "0us" },
	crowd: { retries: 1 },
	membership: { detector: "fixed" },
};
const otherNodes = { q: nodeWith("queue"), worker: nodeWith("queue-worker", { queue: "q" }) };
const plan = databasePlan({ otherNodes, seconds: 1 });

function sampleValues(service: string, key: string): readonly (string | number)[] {
	const type = registry.get(service)?.settings?.find((candidate) => candidate.key === key)?.type;
	expect(type, `${service} declares no setting ${key}`).toBeDefined();
	if (type?.kind === "choice") return type.choices;
	return type?.kind === "duration" ? ["0us", "1s"] : [0, 1, 2, 3];
}

test.each(declared)("$key of $service has an unsafe value, and a safe one to replace it", (setting) => {
	const { service, key, safeValue, givesUp = [], onlyWith } = setting;
	const others = onlyWith?.service === service ? { [onlyWith.key]: onlyWith.value } : contexts[service];
	const values = sampleValues(service, key);
	const replacementOf = (value: string | number) =>
		safeValue(configWithDefaults(serviceTables, { service, config: { ...others, [key]: value } }), 3, plan);
	const replacements = values.flatMap((value) => replacementOf(value) ?? []);
	expect(replacements).not.toEqual([]);
	for (const replacement of replacements) {
		expect(values).toContain(replacement);
		expect(replacementOf(replacement)).toBeNull();
	}
	expect([...faultModels.keys()]).toEqual(expect.arrayContaining([...givesUp]));
});

test.each(protections)("$key of $service has a protective value to try", ({ service, key, safeValue }) => {
	const values = [...sampleValues(service, key), "off", 1_000, undefined];
	const configWith = (value: string | number | undefined) => ({
		...contexts[service],
		...(value !== undefined && { [key]: value }),
	});
	expect(values.flatMap((value) => safeValue(configWith(value), 3, plan) ?? [])).not.toEqual([]);
});

test.each([...declared, ...protections])("$key of $service names its fix as an action", (setting) => {
	const { service, key, safeValue } = setting;
	const { onlyWith }: Partial<(typeof declared)[number]> = setting;
	const others = onlyWith?.service === service ? { [onlyWith.key]: onlyWith.value } : contexts[service];
	const values = sampleValues(service, key);
	const unsafeConfigs = [...values, ...(key === "mistake" ? [] : ["off", 1_000, undefined])]
		.map((value): ConfigMap => ({ ...others, ...(value !== undefined && { [key]: value }) }))
		.map((config) => configWithDefaults(serviceTables, { service, config }))
		.filter((config) => safeValue(config, 3, plan) !== null);
	expect(unsafeConfigs).not.toEqual([]);
	// Short enough for the heading of half a comparison, and not a "label: value".
	for (const config of unsafeConfigs) expect(actionOf(setting, config)).toMatch(/^[A-Z][a-z]+ [^:.]{3,42}$/);
});

test("every deliberate mistake and every switch for syncing is declared unsafe", () => {
	const expected = [...registry.values()].flatMap(({ name, settings = [] }) =>
		settings.filter(({ key }) => key === "mistake" || key === "sync").map(({ key }) => `${name} ${key}`),
	);
	expect(declared.map(({ service, key }) => `${service} ${key}`)).toEqual(expect.arrayContaining(expected));
});
