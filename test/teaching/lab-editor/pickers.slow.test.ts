/** Whatever the pickers for checks and parameters produce compiles. `QUORATE_SEEDS=20` tries more cases for each lab. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { newCheckEdits, offeredInvariants } from "../../../src/lab-editor/edits/check-edits.ts";
import {
	type Adjustable,
	adjustableField,
	adjustableLimit,
	fixValueEdits,
	makeParameterEdits,
} from "../../../src/lab-editor/edits/parameter-edits.ts";
import { fieldGroups } from "../../../src/lab-editor/forms/fields.ts";
import { sweepSettings, withSettingsAsParameters } from "../../../src/lab-editor/forms/sweep-settings.ts";
import { targetOptions } from "../../../src/lab-editor/forms/target-options.ts";
import type { Outline } from "../../../src/lab-editor/model.ts";
import { offeredMeasures } from "../../../src/lab-editor/offered-measures.ts";
import { nodesWithConfigs, outlinePlan } from "../../../src/lab-editor/outline-plan.ts";
import { registry } from "../../../src/os/registry.ts";
import {
	operatorChoices,
	statisticChoices,
	timeChoices,
	withTimeChoice,
} from "../../../src/shared/check/check-choices.ts";
import {
	type CheckForm,
	formatCheckForm,
	hasSenders,
	readCheckForm,
	unitOf,
} from "../../../src/shared/check/check-form.ts";
import { parseCheck } from "../../../src/shared/check/check-grammar.ts";
import { checkSentence } from "../../../src/shared/check/check-sentence.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { joinQuantity } from "../../../src/shared/text/quantity-input.ts";
import { labIds, labPlan, labText, runPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf, readyParts, templateText } from "./editing.ts";

const numRuns = Number(process.env.QUORATE_SEEDS ?? 1);
type Choose = <Item>(items: readonly Item[]) => Item;

async function forSeeds(seed: number, check: (choose: Choose) => void): Promise<void> {
	const property = fc.property(fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity }), (stream) => {
		check((items) => items[stream.next().value! % items.length] as never);
	});
	await fc.assert(property, { seed, numRuns, endOnFailure: true });
}

/** Changes one field, as the form's controls do. */
function changeField(form: CheckForm, outline: Outline, choose: Choose): CheckForm {
	const options = targetOptions(outline, "check");
	const targets = [...new Set([choose(options), choose(options)])].slice(choose([0, 1, 2]));
	const duration = joinQuantity({ amount: choose(["1", "2,5", "300"]), unit: choose(["ms", "s"]) });
	const limit = {
		us: duration,
		ratio: joinQuantity({ amount: choose(["0", "7", "99.5", "100"]), unit: "%" }),
		perSecond: choose(["0", "2.5", "300"]),
		count: choose(["0", "1", "12000"]),
		number: choose(["-1", "0", "12000"]),
	}[unitOf(form)];
	const side = choose(["from", "until"] as const);
	const time = form[side];
	const statistics = statisticChoices(form);
	return choose<CheckForm>([
		{ ...form, nodes: targets },
		{ ...form, comparison: { operator: choose(operatorChoices(form)), limit } },
		withTimeChoice(form, { side, choice: choose(timeChoices), runUs: outlinePlan(outline).untilUs }),
		...(hasSenders(form) ? [{ ...form, senders: targets }] : []),
		...(form.subject === "load" ? [{ ...form, over: duration }] : []),
		...(statistics.length > 0 ? [{ ...form, statistic: choose(statistics) }] : []),
		...(time?.kind === "event" && time.nodes.length > 0 && targets.length > 0
			? [{ ...form, [side]: { ...time, nodes: targets } }]
			: []),
		...(time?.kind === "event" && side === "until" ? [{ ...form, until: { ...time, offset: duration } }] : []),
	]);
}

function adjustablesOf(outline: Outline, entryIndex: number): readonly Adjustable[] {
	const entry = outline.entries[entryIndex];
	if (entry?.kind === "check") return [adjustableLimit(outline, entry) ?? []].flat();
	const fields = fieldGroups(outline, entry, catalogue).flatMap((group) => group.fields);
	// A single node that becomes a group gets another name.
	return fields.flatMap((field) =>
		field.key === "count" && field.input === "" ? [] : (adjustableField(outline, field) ?? []),
	);
}

/** What a run depends on, with the defaults of the services filled in. */
function behaviourOf(plan: Plan): unknown {
	const { parameters: _, nodes, checks, ...rest } = plan;
	return {
		...rest,
		checks: checks.map(({ expression }) => parseCheck(expression, plan)),
		nodes: nodes.map(({ services, disk, clock, ...node }) => ({
			...node,
			clock: clock.kind === "perfect" ? { ...clock, kind: "linear", driftPpm: 0 } : clock,
			disk: { annualFailures: 0, startFailureRatio: 0, cacheLossRatio: 0, ...disk },
			services: services.map(({ service, config }) => registry.get(service)?.configure(config)),
		})),
	};
}

const labs = [
	...labIds.map((id) => ({ lab: id, original: labText(id) })),
	...readyParts.map(({ id }) => ({
		lab: id,
		original: edit(templateText("empty"), { kind: "addReadyPart", part: id }),
	})),
];

describe.each(labs.map((lab, index) => ({ ...lab, seed: index + 1 })))("$lab", ({ lab, original, seed }) => {
	const outline = outlineOf(original);
	const compile = (text: string): Plan => labPlan(lab, {}, text);

	test("every offered check compiles with any choices, reopens in its form, and has a sentence of its own", async () => {
		const plan = compile(original);
		const offers = [
			...offeredInvariants(outline, catalogue),
			...offeredMeasures({ nodes: nodesWithConfigs(outline) }, catalogue),
		];
		const meanings = new Map<string, unknown>();
		await forSeeds(seed, (choose) => {
			const forms = offers.map(({ form: offered }) => {
				let form = offered;
				for (let step = choose([0, 2, 6]); step > 0 && form.subject !== "invariant"; step--)
					form = changeField(form, outline, choose);
				return form;
			});
			for (const form of forms) {
				const expression = formatCheckForm(form);
				const check = parseCheck(expression, plan);
				const sentence = checkSentence(expression, catalogue);
				// A count is never negative.
				const meaning =
					check.unit === "count" && check.value === 0 && check.operator === "<=" ? { ...check, operator: "==" } : check;
				expect(readCheckForm(expression)).toEqual(form);
				expect(sentence).not.toBe(expression);
				expect(meanings.get(sentence) ?? meaning, sentence).toEqual(meaning);
				meanings.set(sentence, meaning);
			}
			const form = choose(forms);
			const added = compile(edit(original, ...newCheckEdits(outline, form))).checks.at(-1);
			const expression = formatCheckForm(form);
			expect(added).toMatchObject({ expression, shows: checkSentence(expression, catalogue) });
		});
	});

	test("a setting that becomes a parameter, and a fixed value again, leaves the run as it is", async () => {
		const expected = behaviourOf(compile(original));
		await forSeeds(seed, (choose) => {
			const candidates = [...outline.entries.keys(), -1].flatMap((entryIndex) =>
				adjustablesOf(outline, entryIndex).map((adjustable) => ({ entryIndex, adjustable })),
			);
			const { entryIndex, adjustable } = choose(
				candidates.filter((candidate) => makeParameterEdits(outline, candidate.adjustable).length > 0),
			);
			const text = edit(original, ...makeParameterEdits(outline, adjustable));
			expect(behaviourOf(compile(text)), adjustable.title).toEqual(expected);

			const changed = outlineOf(text);
			const entryPath = String(outline.entries[entryIndex]?.path);
			const movedIndex = changed.entries.findIndex(({ path }) => String(path) === entryPath);
			const moved = adjustablesOf(changed, movedIndex).find(({ path }) => String(path) === String(adjustable.path));
			const fixed = compile(edit(text, ...fixValueEdits(changed, required(moved, "the field stays"), catalogue)));
			expect(behaviourOf(fixed), adjustable.title).toEqual(expected);
			expect(fixed.parameters).toEqual(compile(original).parameters);
		});
	});

	test("the settings that a sweep offers become parameters under their names", async () => {
		const settings = sweepSettings(outline, catalogue).filter(
			({ adjustable }) => !["", "off"].includes(adjustable.input),
		);
		await forSeeds(seed, (choose) => {
			const names = [choose(settings), choose(settings)].map(({ parameter }) => parameter.name);
			const plan = compile(withSettingsAsParameters(original, names, catalogue));
			expect(Object.keys(plan.parameters)).toEqual(expect.arrayContaining(names));
			expect(behaviourOf(plan), String(names)).toEqual(behaviourOf(compile(original)));
		});
	});
});

test.each(labs.slice(labIds.length))("a run of the part $lab decides every offered measure", ({ lab, original }) => {
	// A database of one server has no lag to measure.
	const hasReplicas = !["cached-database", "queue-with-workers"].includes(lab);
	const offers = offeredMeasures(outlinePlan(outlineOf(original)), catalogue).filter(
		({ form }) => hasReplicas || form.name !== "db.lag",
	);
	const checks = offers.map(({ form }, index) => ({ id: `${index}`, expression: formatCheckForm(form), shows: "" }));
	const { failures, failed } = runPlan({ ...labPlan(lab, {}, original), checks }, 1);
	expect(checks.filter(({ id }) => failures.includes(id) && !failed.includes(id))).toEqual([]);
});

test.each([
	["one-computer", ["Failed Unix commands"]],
	["budget-pdf", ["Failed run commands", "Failed open commands", "Failed save commands"]],
])("%s offers checks only of the commands that its shell has", (lab, labels) => {
	const offered = offeredMeasures({ nodes: nodesWithConfigs(outlineOf(labText(lab))) }, catalogue);
	expect(offered.map(({ label }) => label).filter((label) => /^Failed .* commands$/.test(label))).toEqual(labels);
});
