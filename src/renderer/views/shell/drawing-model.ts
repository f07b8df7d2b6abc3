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
	/** Names of the nodes that the lesson points at. */
	readonly highlight: readonly string[];
}

/**
 * Reveals all locations of a file only after the user asks for them, e.g. `whereis budget.pdf`. Until then, only
 * highlighted nodes show their copy of the last saved file.
 */
export function buildShellModel({ plan, facts, isUp, highlight }: ShellInput): ShellModel {
	const nameOf = ({ name }: FactEntry): string => plan.names[name] ?? "";
	const [laptop] = readLaptops({ plan, facts, nameOf });
	const locatedFile = lastFileOf(laptop, "whereis");
	const file = locatedFile ?? lastFileOf(laptop, "save") ?? "";
	const isRevealed = (node: number): boolean =>
		locatedFile !== undefined || highlight.includes(plan.nodes[node]?.name ?? "");
	const copies = selectFacts({ facts, nameOf }, copyStored).filter(
		({ node, value }) => value.key === `file/${file}` && isUp(node) && isRevealed(node),
	);
	return {
		laptop,
		captions: new Map(copies.map(({ node }) => [node, { text: labels.storesFile(file), tone: "good" }])),
	};
}

/** The file name in the latest successful use of the command. */
function lastFileOf(laptop: Laptop | undefined, command: string): string | undefined {
	return laptop?.history
		.filter(({ output, ok }) => ok && output !== null)
		.map(({ line }) => line.trim().split(/\s+/))
		.findLast(([word]) => word === command)?.[1];
}
