/**
 * View model for the shell lesson drawing: the laptop's commands, and captions for the nodes that hold a file. Pure.
 */

import { type Laptop, readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { copyStored } from "../../../os/store/fact-names.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { bad, good } from "../../../shared/view/captions.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { Caption } from "../../../shared/view/view.ts";
import { lessonShellStrings as labels } from "./lesson-strings.ts";

export const shellModelFacts: readonly string[] = [...shellFacts, copyStored];
/** Leaders are hidden, because they are invisible to the system's user. */
export const noLeaders: ReadonlySet<number> = new Set();

export interface ShellModel {
	readonly laptop: Laptop | undefined;
	readonly captions: ReadonlyMap<number, Caption>;
}

interface ShellInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly isUp: (node: number) => boolean;
}

/** Shows every copy of the file that was last saved or located. A crashed node keeps its copy on disk. */
export function buildShellModel({ plan, facts, isUp }: ShellInput): ShellModel {
	const nameOf = ({ name }: FactEntry): string => plan.names[name] ?? "";
	const [laptop] = readLaptops({ plan, facts, nameOf });
	const file = lastFileOf(laptop) ?? "";
	const copies = selectFacts({ facts, nameOf }, copyStored).filter(({ value }) => value.key === `file/${file}`);
	const describe = (node: number): Caption =>
		isUp(node) ? good(labels.storesFile(file)) : { ...bad(labels.keepsFile(file)), outlastsCrash: true };
	return { laptop, captions: new Map(copies.map(({ node }) => [node, describe(node)])) };
}

/** The file name in the latest `save` or `whereis` that has not failed. */
function lastFileOf(laptop: Laptop | undefined): string | undefined {
	return laptop?.history
		.filter(({ output, ok }) => ok || output === null)
		.map(({ line }) => line.trim().split(/\s+/))
		.findLast(([word]) => word === "save" || word === "whereis")?.[1];
}
