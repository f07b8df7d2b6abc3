/**
 * View model for the shell lesson drawing: the laptop's commands, and captions for the nodes that hold a file. Pure.
 */
import { copyStored } from "../../../os/store/fact-names.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../parts/members.ts";
import type { Caption } from "../view.ts";
import { lessonShellStrings as labels } from "./lesson-strings.ts";
import { type Laptop, readLaptops, shellFacts } from "./model.ts";

export const shellModelFacts: readonly string[] = [...shellFacts, copyStored];

export interface ShellModel {
	readonly laptop: Laptop | undefined;
	readonly captions: ReadonlyMap<number, Caption>;
}

interface ShellInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly isUp: (node: number) => boolean;
}

/** Reveals a file's location only after the user asks for it, e.g. `whereis budget.pdf`. */
export function buildShellModel({ plan, facts, isUp }: ShellInput): ShellModel {
	const nameOf = ({ name }: FactEntry): string => plan.names[name] ?? "";
	const [laptop] = readLaptops({ plan, facts, nameOf });
	const lastWhereis = laptop?.history
		.filter(({ line, output, ok }) => ok && output !== null && /^\s*whereis\s/.test(line))
		.at(-1);
	const file = lastWhereis?.line.trim().split(/\s+/)[1] ?? "";
	const copies = selectFacts({ facts, nameOf }, copyStored).filter(
		(entry) => entry.value.key === `file/${file}` && isUp(entry.node),
	);
	return {
		laptop,
		captions: new Map(copies.map(({ node }) => [node, { text: labels.storesFile(file), tone: "good" }])),
	};
}
