/** Tests a program or design that an earlier release handed in, and finds the corrections that can affect its result. */

import type { Invariant, InvariantFold } from "../../../core/node-api.ts";
import type { EngineContext } from "../../../engine/context.ts";
import { labWithCode } from "../../../engine/program-test/lab-with-code.ts";
import { type CodeToTest, testCode, testOverrides } from "../../../engine/program-test/program-tests.ts";
import { prepareSearch } from "../../../engine/search/search-setup.ts";
import { type Correction, lacksCorrection } from "../../../engine/services/corrections.ts";
import { testSpec } from "../../../shared/batch/test-spec.ts";
import { nullOnError } from "../../../shared/errors.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import type { ProgramVerdict } from "../../../teaching/assignment/program-verdict.ts";

export interface CodeToMark extends CodeToTest {
	/** The release that handed it in, if that lacks some corrections. */
	readonly earlierRelease?: string | undefined;
}

export interface MarkingVerdict extends ProgramVerdict {
	/** The student's version of Quorate may have given another verdict because of these. */
	readonly corrections?: readonly Correction[];
}

/** Empty for code that is refused, as every release refuses it. */
function correctionsInTest(context: EngineContext, toTest: CodeToTest): readonly Correction[] {
	const setup = nullOnError(() => {
		const lab = labWithCode(context.services, toTest.lesson, toTest.block, toTest.code);
		return prepareSearch(context, lab, testSpec(describeLab(lab.text, lab.fileName).search, testOverrides(toTest)));
	});
	return setup?.corrections ?? [];
}

/** A context that adds every fold that it starts to the list of its invariant, if `folds` has one. */
function collectingFolds(context: EngineContext, folds: ReadonlyMap<string, InvariantFold[]>): EngineContext {
	const collecting = (invariant: Invariant): Invariant => ({
		...invariant,
		start(cluster) {
			const fold = invariant.start(cluster);
			folds.get(invariant.name)?.push(fold);
			return fold;
		},
	});
	const services = [...context.services.registry].map(
		([name, service]) => [name, { ...service, invariants: (service.invariants ?? []).map(collecting) }] as const,
	);
	return { ...context, services: { ...context.services, registry: new Map(services) } };
}

/**
 * No run of a test is recorded, so a corrected service always counts. A corrected invariant counts if the version before it
 * may have judged one of the test's runs differently.
 */
export function testForMarking(context: EngineContext, toMark: CodeToMark): MarkingVerdict {
	const { earlierRelease } = toMark;
	if (earlierRelease === undefined) return testCode(context, toMark);
	const candidates = correctionsInTest(context, toMark).filter((one) => lacksCorrection(earlierRelease, one));
	if (candidates.length === 0) return testCode(context, toMark);
	const folds = new Map(candidates.map(({ name }): [string, InvariantFold[]] => [name, []]));
	const verdict = testCode(collectingFolds(context, folds), toMark);
	const corrections = candidates.filter(
		({ kind, name, version }) =>
			kind === "service" || folds.get(name)?.some((fold) => fold.differsFromVersion?.(version - 1) ?? true),
	);
	return { ...verdict, corrections };
}
