/** Puts a fault of a design task, such as `4s crash <machine>`, into every place that a design has for it. Pure. */
import { parseScheduled } from "../command/command-grammar.ts";
import { formatRule, parseRule } from "../command/command-rule.ts";
import { QuorateError, required } from "../errors.ts";
import { designLimits } from "../lab/design-section.ts";
import type { Plan } from "../plan/plan.ts";
import { faultKindOf, type WrittenFault } from "../search/fault-kinds.ts";
import { type Machine, serviceNameOf } from "./machines.ts";
import type { DesignPart, DesignTask } from "./task.ts";

export interface PlacedDesign {
	readonly plan: Plan;
	readonly machines: readonly Machine[];
}

interface Place {
	/** Replaces the placeholder. */
	readonly text: string;
	/** The machines or the link. Two placeholders of one fault never share any. */
	readonly members: readonly string[];
}

export const placeholderPattern = /<(?:other )?[a-z][a-z0-9-]*>/g;

/** `machine` for `<other machine>` */
export const kindOfPlaceholder = (placeholder: string): string => placeholder.replaceAll(/^<(?:other )?|>$/g, "");

export const placeholdersIn = (lines: readonly string[]): readonly string[] => [
	...new Set(lines.flatMap((line) => line.match(placeholderPattern) ?? [])),
];

/** The placeholders that select a machine of this part. */
export const kindsOfPart = ({ id, node }: DesignPart): readonly string[] => [
	"machine",
	id,
	...(node.services ?? []).map(serviceNameOf),
];

const randomDelayShare = 10;

export const randomDelayUsOf = ({ rules, sections }: DesignTask): number =>
	rules.randomDelay ?? Math.floor(sections.head.duration / randomDelayShare);

/** A given node in a region survives its loss. */
function regionPlaces({ plan, machines }: PlacedDesign): readonly Place[] {
	return plan.regions.flatMap((region) => {
		const members = machines.filter((machine) => machine.region === region).map(({ name }) => name);
		return members.length === 0 ? [] : [{ text: members.join(" "), members }];
	});
}

function linkPlaces({ plan, machines }: PlacedDesign): readonly Place[] {
	const vertices = [...plan.nodes, ...plan.switches];
	return plan.links.flatMap(({ a, b }) => {
		const nodes = [a, b].flatMap((vertex) => plan.nodes[vertex] ?? []);
		const mayFail = nodes.length > 0 && nodes.every((node) => machines.some(({ name }) => name === node.name));
		const text = [a, b].map((vertex) => required(vertices[vertex], "the end of a link").name).join(" ");
		return mayFail ? [{ text, members: [text] }] : [];
	});
}

function placesOf(kind: string, design: PlacedDesign): readonly Place[] {
	if (kind === "region") return regionPlaces(design);
	if (kind === "link") return linkPlaces(design);
	return design.machines
		.filter(({ part }) => part !== undefined && kindsOfPart(part).includes(kind))
		.map(({ name }) => ({ text: name, members: [name] }));
}

/** @throws GrammarError `command-invalid` */
function toFault(scheduledLine: string, plan: Plan): WrittenFault {
	const { atUs, line } = parseScheduled(scheduledLine, plan);
	const rule = parseRule(line, plan);
	return {
		kind: faultKindOf(rule.template),
		atUs,
		line: formatRule({ ...rule, durationUs: null }, plan),
		durationUs: rule.durationUs ?? 0,
	};
}

interface Placement {
	readonly lines: readonly string[];
	readonly taken: readonly string[];
}

/** Without a place, the placeholder's lines are left out: a region with all machines leaves no further one to crash. */
function fill({ lines, taken }: Placement, placeholder: string, places: readonly Place[]): readonly Placement[] {
	const free = places.filter(({ members }) => !members.some((member) => taken.includes(member)));
	if (free.length > 0)
		return free.map(({ text, members }) => ({
			lines: lines.map((line) => line.replaceAll(placeholder, text)),
			taken: [...taken, ...members],
		}));
	return [{ lines: lines.filter((line) => !line.includes(placeholder)), taken }];
}

/**
 * The commands of each run that tries this fault.
 * @throws QuorateError `lab-invalid` if there are too many runs, GrammarError if a command does not fit the design
 */
export function placeFault(commands: readonly string[], design: PlacedDesign): readonly (readonly WrittenFault[])[] {
	let placements: readonly Placement[] = [{ lines: commands, taken: [] }];
	for (const placeholder of placeholdersIn(commands)) {
		const places = placesOf(kindOfPlaceholder(placeholder), design);
		placements = placements.flatMap((placement) => fill(placement, placeholder, places));
		if (placements.length > designLimits.placements)
			throw new QuorateError(
				"lab-invalid",
				`A fault of the task can hit this design in more than ${designLimits.placements} ways, which is too many to test`,
				{ advice: "Use fewer machines or links." },
			);
	}
	const distinct = new Map(placements.map(({ lines }) => [lines.toSorted().join("\n"), lines]));
	return [...distinct.values()]
		.filter((lines) => lines.length > 0)
		.map((lines) => lines.map((line) => toFault(line, design.plan)).sort((a, b) => a.atUs - b.atUs));
}
