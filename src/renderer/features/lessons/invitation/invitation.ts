/**
 * An invitation asks the student to click the node or link on which a step's button acts. The click then does what the
 * button does, and is logged as the same action. Pure.
 */

import { descriptors } from "../../../../shared/command/command.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import type { BlockOf, LessonBlock } from "../../../../teaching/lesson/lesson.ts";
import { findOpenBlock, type StepProgress } from "../../../../teaching/lesson/progress/progress.ts";
import type { RunPoint } from "../../../../teaching/lesson/progress/simulation.ts";
import { type CommandTarget, chooseMainTarget, listCommandTargets } from "./command-target.ts";
import { invitationStrings as labels } from "./strings.ts";

export interface Invitation extends CommandTarget {
	/** The click replaces the displayed run, in which the target may have the fault already. */
	readonly startsAnotherRun: boolean;
}

export interface DrawnRun {
	readonly point: RunPoint;
	readonly plan: Plan;
	readonly leaders: ReadonlySet<number>;
}

const wordsOf = (text: string): readonly string[] => text.match(/[\w-]+/g) ?? [];

function namesOf({ nodes, links }: CommandTarget, plan: Plan): readonly string[] {
	const ends = links.flatMap((link) => [plan.links[link]?.a, plan.links[link]?.b]);
	return [...nodes, ...ends].map((vertex) => planIndexOf(plan).vertexNames[vertex ?? -1] ?? "");
}

const mentionsAny = (text: string, names: readonly string[]): boolean =>
	wordsOf(text).some((word) => names.includes(word));

const textOf = (block: LessonBlock | undefined): string => (block !== undefined && "text" in block ? block.text : "");

/** A prediction can ask which node to crash. A mark on that node would answer it. */
function isAskedFor(blocks: readonly LessonBlock[], button: string, names: readonly string[]): boolean {
	const options = blocks.flatMap((block) => (block.kind === "predict" ? block.options : []));
	const isTold = [button, ...blocks.map(textOf)].some((text) => mentionsAny(text, names));
	return !isTold && options.some(({ text }) => mentionsAny(text, names));
}

/** The commands of a new run are often the secret of the next question, unless the button or its lead-in tells them. */
function isAnnounced(
	blocks: readonly LessonBlock[],
	{ button }: BlockOf<"run">,
	target: CommandTarget,
	plan: Plan,
): boolean {
	const { verb, alias } = descriptors[target.kind].grammar;
	if (mentionsAny(button.toLowerCase(), [verb, alias ?? verb])) return true;
	const leadIn = `${textOf(blocks.findLast((block) => "text" in block))} ${button}`;
	return namesOf(target, plan).every((name) => mentionsAny(leadIn, [name]));
}

const hasSameTargets = (a: CommandTarget, b: CommandTarget): boolean =>
	a.nodes.join() === b.nodes.join() && a.links.join() === b.links.join();

/** Null unless the step waits for its last button, or for a prediction before it. */
export function findInvitation(step: StepProgress, { point, plan, leaders }: DrawnRun): Invitation | null {
	const blocks = step.blocks.map(({ block }) => block);
	const button = blocks.at(-1);
	const open = findOpenBlock(step)?.block;
	if (button?.kind !== "continue" && button?.kind !== "run") return null;
	if (step.blocks.at(-1)?.status !== "open" || (open !== button && open?.kind !== "predict")) return null;
	if (button.kind === "run" && button.lab !== point.setup.lab) return null;
	const targets = listCommandTargets(button.commands, plan, button.kind === "run" ? new Set() : leaders) ?? [];
	const main = chooseMainTarget(targets);
	if (main === null || isAskedFor(blocks, button.button, namesOf(main, plan))) return null;
	if (button.kind === "continue") return { ...main, startsAnotherRun: false };
	const isOneFault = !main.isRepair && targets.every((target) => target.isRepair || hasSameTargets(target, main));
	return isOneFault && isAnnounced(blocks, button, main, plan) ? { ...main, startsAnotherRun: point.atUs > 0 } : null;
}

/** More targets than this are not named. */
const namedMax = 2;

/** Such as "click web-3 to crash it", without a capital or a full stop. */
export function describeInvitation(invitation: Invitation, plan: Plan): string {
	const { kind, isRepair, nodes, links, startsAnotherRun } = invitation;
	const names = namesOf(invitation, plan);
	const count = nodes.length + links.length;
	const ofNodes = count <= namedMax ? labels.anyOf(names) : labels.markedNodes;
	const ofLinks = count === 1 ? labels.link(names) : labels.markedLinks;
	const isReset = isRepair && descriptors[kind].inverse !== null;
	const effect = isReset ? labels.reset : (descriptors[kind].verbPhrase ?? labels.otherEffect);
	const request = labels.click(links.length > 0 ? ofLinks : ofNodes, effect(labels.pronoun(count)));
	return startsAnotherRun ? labels.inAnotherRun(request) : request;
}
