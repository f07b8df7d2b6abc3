/** The `freePlay` section of a lab, and the defaults for what it leaves out. Pure. */
import { allMilli, type Check } from "../check/check.ts";
import { parseCheck } from "../check/check-grammar.ts";
import { selectNodes } from "../check/check-nodes.ts";
import { required } from "../errors.ts";
import { type FreePlayAction, type FreePlayPlan, freePlayLimits } from "../plan/free-play.ts";
import type { CheckPlan, Plan } from "../plan/plan.ts";
import { GrammarError } from "../text/scanner.ts";
import { readExperiments } from "./experiments.ts";
import { type LabSections, toEntries } from "./sections.ts";
import { runsWith } from "./service-needs.ts";
import type { ServiceInfo } from "./services.ts";
import type { Entry } from "./shape.ts";
import type { FileSource, LabSource } from "./source.ts";

const defaultPauseAfterUs = 600_000_000;

/** A lab that is longer than the default limit would show nothing in real time. */
export function freePlaySpeed({ freePlay, head }: LabSections): FreePlayPlan["speed"] {
	return freePlay.speed ?? (head.duration > defaultPauseAfterUs ? "max" : 1);
}

/** Whether a check is a rule that a healthy cluster keeps at every moment, however long it runs. */
function isTimeless({ subject, operator, value, when }: Check, plan: Plan, services: readonly ServiceInfo[]): boolean {
	const isWholeRun = when.from.kind === "at" && when.from.us === 0 && when.to.kind === "end";
	if (!isWholeRun) return false;
	if (subject.kind === "invariant") {
		const invariants = services.flatMap((service) => service.invariants ?? []);
		return invariants.find(({ name }) => name === plan.names[subject.name])?.isAboutEnd !== true;
	}
	if (subject.kind === "deadline") return subject.shareMilli === allMilli;
	if (subject.kind === "utilisation") return operator === "<=" || operator === "<";
	const isCountOfFailures = subject.kind === "errors" || subject.kind === "programErrors" || subject.kind === "facts";
	return isCountOfFailures && value === 0 && (operator === "==" || operator === "<=");
}

export function selectFreePlayChecks(
	{ checks, freePlay }: LabSections,
	plan: Plan,
	services: readonly ServiceInfo[],
): readonly Entry<CheckPlan>[] {
	const isKept = ({ id, expression }: CheckPlan): boolean => {
		if (freePlay.keepChecks !== undefined) return freePlay.keepChecks.includes(id);
		try {
			return isTimeless(parseCheck(expression, plan), plan, services);
		} catch (error) {
			// It may name a node that these parameters leave out. The scenario's compilation reports real mistakes.
			if (error instanceof GrammarError) return false;
			throw error;
		}
	};
	return [
		...checks.entries.filter(({ value }) => isKept(value)),
		...toEntries(freePlay.checks, ["freePlay", "checks"]),
	];
}

function defaultActions(plan: Plan, services: readonly ServiceInfo[]): readonly FreePlayAction[] {
	const actions = services.flatMap(({ name, freePlay }) =>
		(freePlay?.actions ?? []).flatMap((action) => {
			const nodes = plan.nodes.flatMap((node, index) => (runsWith(node, name, action) ? [index] : []));
			return nodes.length === 0 ? [] : [{ title: action.title, request: action.request, nodes }];
		}),
	);
	return actions.slice(0, freePlayLimits.actions);
}

function readActions(source: LabSource, { freePlay }: LabSections, plan: Plan): readonly FreePlayAction[] {
	return toEntries(freePlay.actions, ["freePlay", "actions"]).map(({ value, path }) => {
		const nodes = selectNodes(plan, value.nodes);
		if (nodes.length === 0) source.report([...path, "nodes"], `no node matches ${value.nodes}`);
		return { title: value.title, nodes, request: value.ask };
	});
}

export function planFreePlay(
	source: FileSource,
	sections: LabSections,
	{ plan, isFromCard }: { readonly plan: Plan; readonly isFromCard: boolean },
	services: readonly ServiceInfo[],
): Pick<Plan, "freePlay" | "experiments"> {
	const { freePlay, card, head } = sections;
	// A variant can change anything that the card's suggestions rely on.
	const experiments = readExperiments(source, sections, { plan, usesCard: isFromCard && plan.variant === "" });
	const isSingle = typeof experiments === "string";
	return {
		freePlay: {
			experiment: isSingle ? experiments : required(experiments[0], "the first experiment").text,
			speed: (isFromCard ? card.speed : undefined) ?? freePlaySpeed(sections),
			pauseAfterUs: freePlay.pauseAfter ?? Math.max(defaultPauseAfterUs, head.duration),
			scenarioUs: head.duration,
			actions: freePlay.actions === undefined ? defaultActions(plan, services) : readActions(source, sections, plan),
		},
		...(!isSingle && { experiments }),
	};
}
