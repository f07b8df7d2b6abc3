/**
 * Finds the open settings that let a design fail a run of its test, by repeating that run with the changes that `why`
 * tries. Only for reports in practice: no verdict depends on it. Runs on the calling thread.
 */

import { testSpec } from "../../shared/batch/test-spec.ts";
import { parseScheduled } from "../../shared/command/command-grammar.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { unlessInvalid } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SearchFailure } from "../../shared/search/search-spec.ts";
import type { EngineContext, ServiceTables } from "../context.ts";
import { executeInline, type RunSequence } from "../run/headless-run.ts";
import type { LabText } from "../run/lab-text.ts";
import { prepareSearch, type SearchSetup } from "../search/search-setup.ts";
import { runSeed, type Trial, trialRun } from "../search/seed-search.ts";
import { configWithDefaults } from "../services/unsafe-settings.ts";
import { editsTowards, identityOf, type LabChange, labChanges, settingValueText } from "./lab-changes.ts";
import { otherValues } from "./other-values.ts";

const changesMax = 12;
const remediesMax = 2;

export interface FailedRun extends Pick<SearchFailure, "seed" | "commands"> {
	/** Of its test. */
	readonly firstSeed: number;
}

/** Each setting gets one value before any gets a second. */
function listChanges(services: ServiceTables, plan: Plan, labText: string): readonly LabChange[] {
	const series = otherValues(services, plan, labText);
	const rounds = Array.from({ length: changesMax }, () => series.flatMap((values) => values.next().value ?? []));
	const changes = [...labChanges(services, plan, labText), ...rounds.flat()];
	return [...new Map(changes.map((change) => [identityOf(change.plan), change])).values()].slice(0, changesMax);
}

/** Names nodes and labels, because a student changes a setting in the form of a node. */
function describeChange(services: ServiceTables, plan: Plan, change: LabChange): string {
	const byReplacement = Map.groupBy(editsTowards(services, { plan, goal: change.plan }), (edit) => {
		const { settings = [] } = services.registry.get(edit.target.service) ?? {};
		const label = settings.find(({ key }) => key === edit.key)?.label ?? edit.key;
		const former = configWithDefaults(services, edit.target)[edit.key];
		return `“${label}” set to ${settingValueText(edit.value)} instead of ${settingValueText(former)}`;
	});
	const parts = [...byReplacement].map(([replacement, edits]) => {
		const nodes = plan.nodes.filter((node) => edits.some(({ target }) => node.services.includes(target)));
		return `${replacement} on ${joinWithAnd(nodes.map(({ name }) => name))}`;
	});
	return `With ${joinWithAnd(parts)}, this run passes every check.`;
}

/** The earlier runs count too. Without its guard, a pair survives the loss of its witness, but no partition. */
function* getsFurther(services: ServiceTables, setup: SearchSetup, failed: Trial): RunSequence<boolean> {
	const run = yield* trialRun(services, setup, failed);
	if (run === null || run.verdicts.some(({ result }) => result !== "passed")) return false;
	for (let seed = setup.spec.firstSeed; seed < failed.seed; seed++) {
		const result = yield* runSeed(services, setup, seed);
		if (result.status !== "finished" || result.failure !== null || result.undecidedRuns > 0) return false;
	}
	return true;
}

/**
 * @param lab from `buildDesignLab`
 * @returns sentences for the student; none if no change that was tried saves the run
 */
export function findDesignRemedies(
	context: EngineContext,
	lab: LabText,
	{ seed, commands, firstSeed }: FailedRun,
): readonly string[] {
	const { services } = context;
	const setup = prepareSearch(context, lab, testSpec({}, { firstSeed }));
	const { plan } = setup;
	// Nothing could stop a handler that hangs on this thread.
	const instances = plan.nodes.flatMap((node) => node.services);
	if (instances.some(({ service }) => services.registry.get(service)?.needsOwnThread === true)) return [];
	const trial = { seed, faults: [], story: [...plan.story, ...commands.map((line) => parseScheduled(line, plan))] };
	const sentences: string[] = [];
	for (const change of listChanges(services, plan, lab.text)) {
		// A combination says nothing new once a part of it is enough.
		if (sentences.length === remediesMax || (change.kind === "combined" && sentences.length > 0)) continue;
		const runs = getsFurther(services, { ...setup, plan: change.plan }, trial);
		if (unlessInvalid(() => executeInline(context, runs))) sentences.push(describeChange(services, plan, change));
	}
	if (sentences.length > 0) sentences.push("Later runs may still fail, so change the design and test it again.");
	return sentences;
}
