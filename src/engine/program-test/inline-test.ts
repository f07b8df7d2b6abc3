/**
 * Tests a lab synchronously on the calling thread, for marking. Its only limits are counts, so every computer gets the
 * same verdict. `findFailure` on a pool finds the same failure, but can describe it in a run with fewer faults.
 */

import { testSpec } from "../../shared/batch/test-spec.ts";
import { type TestVerdict, testVerdict } from "../../shared/batch/test-verdict.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { SearchSpec } from "../../shared/search/search-spec.ts";
import { type Level, levelSpec } from "../../teaching/lesson/level.ts";
import type { EngineContext } from "../context.ts";
import { compile, type LabText } from "../run/lab-text.ts";
import { findFailureInline } from "../search/inline-search.ts";
import { labOverridesOf, prepareSearch } from "../search/search-setup.ts";

/**
 * @param lab with its program files attached
 * @param overrides replace the lab's `search` section: `firstSeed`, `seeds`, `variant`, `settings`
 * @param level by default the full test
 * @throws QuorateError `lab-invalid` if the lab or a program does not compile; `usage`
 */
export function testInline(
	context: EngineContext,
	lab: LabText,
	overrides: Partial<SearchSpec> = {},
	level?: Level,
): TestVerdict {
	const { registry } = context.services;
	const { plan, description } = compile(lab, registry, labOverridesOf(testSpec({}, overrides)));
	const unlimited = plan.nodes
		.flatMap(({ services }) => services)
		.find(({ service }) => registry.get(service)?.needsOwnThread === true);
	if (unlimited !== undefined)
		throw new QuorateError(
			"usage",
			`A lab with the service ${unlimited.service} cannot be marked, because its nodes may hang`,
		);
	const spec = levelSpec(testSpec(description.search, overrides), level);
	const setup = { ...prepareSearch(context, lab, spec), keepsScenario: true } as const;
	return testVerdict(findFailureInline(context, setup), spec);
}
