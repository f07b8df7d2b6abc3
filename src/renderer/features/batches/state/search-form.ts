/** The search form: its initial values, and the search that it describes. Pure. */

import { labSearchSpec } from "../../../../shared/batch/test-spec.ts";
import { requireSearchFitsWindow } from "../../../../shared/batch/window-limits.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { LabDescription } from "../../../../shared/lab/describe.ts";
import { type FaultKind, faultKindInfo } from "../../../../shared/search/fault-kinds.ts";
import type { SearchSpec } from "../../../../shared/search/search-spec.ts";
import { strings } from "../../../strings.ts";
import {
	type BatchForm,
	commonArguments,
	type FormReading,
	formOfSpec,
	type RunSetup,
	readCommonSpec,
	readForm,
	readSettings,
	runFields,
} from "./batch-form.ts";

export interface SearchForm extends BatchForm {
	/** Empty for all checks. */
	readonly check: string;
	/** Null for the kinds that suit the check. */
	readonly kinds: readonly FaultKind[] | null;
	readonly withoutScenario: boolean;
}

export function initialSearchForm(setup: RunSetup, defaults?: LabDescription["search"]): SearchForm {
	return {
		...searchFormOf(labSearchSpec(defaults)),
		...runFields(setup),
		withoutScenario: setup.withoutScenario === true,
	};
}

export function searchFormOf(spec: SearchSpec): SearchForm {
	const settings = spec.settings.map(({ name, value }) => [name, value] as const);
	return {
		...formOfSpec(spec, settings),
		check: spec.checks[0] ?? "",
		kinds: spec.kinds.length === 0 ? null : spec.kinds,
		withoutScenario: spec.withoutScenario,
	};
}

/** Parameter values and commands are validated when the search starts. */
export function readSearchForm(form: SearchForm, lab: LabDescription): FormReading<SearchSpec> {
	return readForm((fill) => {
		const { check, kinds, withoutScenario } = form;
		if (kinds?.length === 0) throw new QuorateError("usage", strings.search.noKinds);
		const settings = readSettings(form, lab);
		const defaults = labSearchSpec(lab.search);
		const spec: SearchSpec = {
			...defaults,
			...readCommonSpec(form),
			settings: settings.map(([name, value]) => ({ name, value })),
			checks: check === "" ? [] : [check],
			kinds: kinds ?? defaults.kinds,
			withoutScenario,
		};
		fill({
			spec,
			size: strings.search.size(spec.seeds),
			commandArguments: [
				...(check === "" ? [] : ["--check", check]),
				...commonArguments(spec, settings),
				...(kinds === null ? [] : ["--faults", kinds.map((kind) => faultKindInfo[kind].word).join(",")]),
				...(withoutScenario ? ["--no-scenario"] : []),
			],
		});
		requireSearchFitsWindow(spec.seeds);
	});
}
