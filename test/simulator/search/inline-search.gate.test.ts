import { expect, test } from "vitest";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { findFailureInline } from "../../../src/engine/search/inline-search.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { findFailure } from "../../../src/main/batch/search.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { type SearchSpec, searchSpecDefault } from "../../../src/shared/search/search-spec.ts";
import { inlinePool } from "./search-lab.ts";

const tickets = readLab("tickets");
const withoutChecks: LabText = { ...tickets, text: tickets.text.split("\nchecks:")[0]! };
const inMemory = { settings: [{ name: "storage", value: "memory" }] };

test.each<[string, LabText, Partial<SearchSpec>, object]>([
	["no failure", tickets, {}, { status: "notFound", withoutFaultsOnly: ["goes-on"] }],
	["a failure without added faults", tickets, inMemory, { failure: { commands: [] } }],
	[
		"a failure under added faults",
		tickets,
		{ ...inMemory, withoutScenario: true, kinds: ["crash"] },
		{ failure: { commands: [expect.stringContaining("crash server")] } },
	],
	["an added invariant that fails by itself", withoutChecks, inMemory, { alreadyViolated: ["tickets.unique"] }],
])("a search on one thread gives the result of a pool: %s", async (_name, lab, spec, expected) => {
	const setup = prepareSearch(engineContext, lab, { ...searchSpecDefault, seeds: 3, ...spec });
	const result = findFailureInline(engineContext, setup);
	expect(result).toMatchObject(expected);
	expect(result).toEqual(await findFailure(setup, { pool: inlinePool }));
});
