/** Turns an episode of a lab's scenario into a fault of a task, with placeholders and roles for the machines. Pure. */
import { descriptors } from "../../shared/command/command.ts";
import { parseScheduled } from "../../shared/command/command-grammar.ts";
import { commandSentence } from "../../shared/command/command-sentence.ts";
import { formatLink, nodeName } from "../../shared/command/command-targets.ts";
import { commandHead, joinWords } from "../../shared/command/command-verbs.ts";
import { restPattern } from "../../shared/command/descriptors/partition.ts";
import { placeholderPattern } from "../../shared/design/placements.ts";
import { designLimits } from "../../shared/lab/design-section.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { formatDurationUs } from "../../shared/units.ts";
import type { Episode, TimedFault } from "./lab-scenarios.ts";
import { type DividedLab, type NamedKind, roleSelectorOf } from "./model-lab.ts";
import { taskLimits } from "./task-edits.ts";

interface Placeholder {
	readonly text: string;
	/** The id of a kind of machine, or `region`. */
	readonly kind: string;
	/** The machine or region that it replaces. */
	readonly original: string;
	/** A machine of the lab that fits it. */
	readonly example: string;
	/** Its name in the sentence for students. */
	readonly letter: string;
}

/** Rewrites the targets of one episode, in which the same machine always gets the same placeholder. */
class TargetWriter {
	readonly placeholders: Placeholder[] = [];
	/** False once a target could not be written without naming a machine. */
	isComplete = true;
	readonly #lab: DividedLab;
	readonly #kinds: readonly NamedKind[];

	constructor(lab: DividedLab, kinds: readonly NamedKind[]) {
		this.#lab = lab;
		this.#kinds = kinds;
	}

	#kindOf(name: string): NamedKind | undefined {
		return this.#kinds.find(({ members }) => members.some((member) => member.name === name));
	}

	#placeholder(kind: string, { original, example }: Pick<Placeholder, "original" | "example">): string {
		const used = this.placeholders.filter((placeholder) => placeholder.kind === kind);
		const existing = used.find((placeholder) => placeholder.original === original);
		if (existing !== undefined) return existing.text;
		this.isComplete &&= used.length < 2;
		const text = used.length === 0 ? `<${kind}>` : `<other ${kind}>`;
		const letter = String.fromCharCode("A".charCodeAt(0) + this.placeholders.length);
		this.placeholders.push({ text, kind, original, example, letter });
		return text;
	}

	#word(name: string): string {
		const kind = this.#kindOf(name);
		this.isComplete &&= this.#lab.graph.vertex(name) !== undefined;
		return kind === undefined ? name : this.#placeholder(kind.id, { original: name, example: name });
	}

	/** @param exempt a machine that need not be among the names for its whole role to be meant */
	#words(names: readonly string[], exempt?: string): readonly string[] {
		return [...Map.groupBy(names, (name) => this.#kindOf(name))].flatMap(([kind, own]) => {
			const isWholeKind = own.length > 1 && kind?.members.every(({ name }) => name === exempt || own.includes(name));
			const role = kind && isWholeKind ? roleSelectorOf(this.#lab, kind) : undefined;
			return role ?? own.map((name) => this.#word(name));
		});
	}

	/** @returns no target if all the nodes are given, because those never fail */
	nodes(names: readonly string[]): readonly string[] {
		const { machines } = this.#lab;
		const hit = machines.filter(({ name }) => names.includes(name));
		const [first] = hit;
		if (first === undefined) return [];
		const isWholeRegion = machines.every((machine) => hit.includes(machine) === (machine.region === first.region));
		if (first.region !== undefined && isWholeRegion && hit.length > 1 && hit.length < machines.length)
			return [this.#placeholder("region", { original: first.region, example: first.name })];
		const roles = [...new Set(hit.map(({ role }) => role))];
		const isWholeRoles = this.#lab.nodes.every((node) => hit.includes(node) === roles.includes(node.role));
		if (isWholeRoles && hit.length > roles.length) return [roles.map((role) => `role:${role}`).join(" ")];
		return [this.#words(hit.map(({ name }) => name)).join(" ")];
	}

	/** The group with the most machines becomes the rest, and so gets the further machines of a larger design. */
	groups(groups: readonly (readonly string[])[]): readonly string[] {
		const machineCount = (group: readonly string[]): number => group.filter((name) => this.#kindOf(name)).length;
		const hasAllNodes = groups.flat().length === this.#lab.nodes.length;
		const sorted = groups.toSorted((a, b) => machineCount(a) - machineCount(b) || a.length - b.length);
		const written = sorted.map((group) =>
			hasAllNodes && group === sorted.at(-1) ? restPattern : this.#words(group).join(" "),
		);
		return [written.map((group) => `{${group}}`).join(" ")];
	}

	/** A placeholder can be any machine of its kind, so each of these must have the link. */
	#isAlwaysLinked(ends: readonly string[]): boolean {
		const [starts = [], targets = []] = ends.map((end) => this.#kindOf(end)?.members.map(({ name }) => name) ?? [end]);
		const { edges } = this.#lab.graph;
		const isLinked = (a: string, b: string): boolean =>
			a === b || edges.some(({ between }) => between.includes(a) && between.includes(b));
		return starts.every((start) => targets.every((target) => isLinked(start, target)));
	}

	/** @param links each as `a b` or `a -> b`. Those that share an end can become one target with a role. */
	links(links: readonly string[]): readonly string[] {
		const countOf = (end: string): number => links.filter((link) => link.split(" ").includes(end)).length;
		const oriented = links.map((link) => {
			const [a = "", b = ""] = link.split(/ (?:-> )?/);
			const arrow = link.includes(" -> ") ? " -> " : " ";
			this.isComplete &&= this.#isAlwaysLinked([a, b]);
			return arrow === " " && countOf(b) > countOf(a) ? { from: b, arrow, to: a } : { from: a, arrow, to: b };
		});
		return [...Map.groupBy(oriented, ({ from, arrow }) => from + arrow).values()].flatMap((group) => {
			const { from, arrow } = group[0] as (typeof group)[number];
			const start = this.#word(from);
			const ends = group.map(({ to }) => to);
			return this.#words(ends, from).map((end) => start + arrow + end);
		});
	}
}

/** @param alike faults that differ only in their targets */
function writeTargets(alike: readonly TimedFault[], plan: Plan, writer: TargetWriter): readonly string[] {
	const commands = alike.map(({ command }) => command);
	const names = (nodes: readonly number[]): readonly string[] => nodes.map((node) => nodeName(node, plan));
	return [
		...writer.nodes(commands.flatMap((command) => ("nodes" in command ? names(command.nodes) : []))),
		...commands.flatMap((command) => ("groups" in command ? writer.groups(command.groups.map(names)) : [])),
		...writer.links(
			commands.flatMap((command) => ("link" in command ? formatLink(plan, command.link, command.direction) : [])),
		),
	];
}

/** The sentences of the commands, with letters for the placeholders. */
function describe(
	commands: readonly string[],
	placeholders: readonly Placeholder[],
	{ lab, kinds }: { readonly lab: DividedLab; readonly kinds: readonly NamedKind[] },
): string {
	const examples = new Map(placeholders.map(({ text, example }) => [text, example]));
	const names = new Map(
		placeholders.map(({ kind, example, letter }) => [
			example,
			kind === "region" ? `each machine in region ${letter}` : letter,
		]),
	);
	const sentences = commands.map((command) => {
		const line = command.replaceAll(placeholderPattern, (text) => examples.get(text) ?? text);
		const rule = { ...parseScheduled(line, lab.plan), line: line.slice(line.indexOf(" ") + 1) };
		const sentence = commandSentence(rule, lab.plan) ?? `${line}.`;
		return sentence.replaceAll(/(?<!role[ :])(?<![\w-])[\w-]+/g, (word) => names.get(word) ?? word);
	});
	const meanings = [...Map.groupBy(placeholders, ({ kind }) => kind)].map(([id, own]) => {
		const title = kinds.find((kind) => kind.id === id)?.title;
		const letters = own.map(({ letter }) => letter).join(" and ");
		if (title === undefined) return `${letters} can be any ${own.length > 1 ? "two regions" : "region"}.`;
		return `${letters} can be any ${own.length > 1 ? "two machines of the kind " : ""}“${title}”.`;
	});
	return [...sentences, ...meanings].join(" ");
}

/**
 * @param startUsMax a later episode is moved to this time
 * @returns null if it hits only given nodes, singles out more than two machines of a kind, or is too long for a task
 */
export function toTaskFault(
	{ plan, faults }: Episode,
	context: { readonly lab: DividedLab; readonly kinds: readonly NamedKind[]; readonly startUsMax: number },
): { readonly commands: readonly string[]; readonly label: string } | null {
	const shiftUs = Math.max(0, (faults[0]?.atUs ?? 0) - context.startUsMax);
	const writer = new TargetWriter(context.lab, context.kinds);
	const lineOf = ({ atUs, durationUs, command }: TimedFault, target: string): string =>
		joinWords(
			formatDurationUs(atUs - shiftUs),
			commandHead(command.kind, plan),
			target,
			descriptors[command.kind].grammar.format(command, plan),
			durationUs === null ? "" : `for ${formatDurationUs(durationUs)}`,
		);
	const commands = [...Map.groupBy(faults, (fault) => lineOf(fault, "")).values()].flatMap((alike) =>
		writeTargets(alike, plan, writer).map((target) => lineOf(alike[0] as TimedFault, target)),
	);
	if (!writer.isComplete || commands.length === 0 || commands.length > designLimits.faultCommands) return null;
	const label = describe(commands, writer.placeholders, context);
	// The form stores both as edits when the task is reopened.
	return [label, commands.join("\n")].some(({ length }) => length > taskLimits.goalChars) ? null : { commands, label };
}
