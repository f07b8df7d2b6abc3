/** Selects the times at which the report draws the cluster. Does not read the log. */
import type { DrawingOptions } from "./drawings.ts";
import type { FaultInstant, Story } from "./report-story.ts";
import type { ExportFilter } from "./source.ts";

/** The first violation of a check. */
export interface Breach {
	readonly check: string;
	readonly atUs: number;
	readonly text: string;
}

export interface KeyInstant {
	readonly atUs: number;
	/** Short reason for drawing this time. */
	readonly why: string;
	/** Sentences about the events at this time; may be empty. */
	readonly said: string;
}

export interface Interest {
	readonly story: Pick<Story, "faultInstants" | "faultInstantsLeft">;
	/** In time order. */
	readonly breaches: readonly Breach[];
	readonly nodeCount: number;
	readonly filter: ExportFilter;
	readonly endUs: number;
	readonly wishes: Pick<DrawingOptions, "atUs">;
}

const faultDrawingsMax = 6;
/** Above this size, drawings take so much space that only two faults are drawn. */
const largeClusterNodes = 60;
const descriptionCharsMax = 300;

/**
 * Selects the time before the first fault, the faults in range up to a limit, the first check violation, the time that the user
 * selected, and the end.
 * @returns distinct times in ascending order, ending with `endUs`, and the number of fault times without a drawing
 */
export function keyInstants({ story, breaches, nodeCount, filter, endUs, wishes }: Interest): {
	readonly instants: readonly KeyInstant[];
	readonly left: number;
} {
	const { fromUs = 0 } = filter;
	const isInRange = (atUs: number): boolean => atUs >= fromUs && atUs <= endUs;
	const numbered = story.faultInstants.map((fault, i) => ({ ...fault, name: i === 0 ? "the first fault" : `fault ${i + 1}` }));
	const faults = numbered.filter(({ atUs }) => isInRange(atUs));
	const drawn = faults.slice(0, nodeCount > largeClusterNodes ? 2 : faultDrawingsMax);
	const [first] = faults;
	const [violation] = breaches;
	const candidates: readonly (KeyInstant | null)[] = [
		...drawn.map((fault) => ({ atUs: fault.atUs, why: fault.name.replace(/^(the )?f/, "F"), said: describeFault(fault) })),
		violation === undefined ? null : { atUs: violation.atUs, why: `Failed check: ${violation.check}`, said: truncate(violation.text) },
		first === undefined ? null : { atUs: first.atUs - 1, why: `Before ${first.name}`, said: "" },
		wishes.atUs === undefined ? null : { atUs: wishes.atUs, why: "Selected time", said: "" },
	];
	const byTime = new Map<number, KeyInstant>();
	for (const candidate of candidates) {
		if (candidate === null || !isInRange(candidate.atUs) || candidate.atUs === endUs) continue;
		const existing = byTime.get(candidate.atUs);
		byTime.set(
			candidate.atUs,
			existing === undefined ? candidate : { ...existing, said: [existing.said, `${candidate.why}.`, candidate.said].filter((part) => part !== "").join(" ") },
		);
	}
	const atEnd = faults.find(({ atUs }) => atUs === endUs);
	const sorted = [...byTime.values()].sort((a, b) => a.atUs - b.atUs);
	const left = faults.length - drawn.length + story.faultInstantsLeft;
	return { instants: [...sorted, { atUs: endUs, why: "End", said: atEnd === undefined ? "" : describeFault(atEnd) }], left };
}

const describeFault = ({ said }: FaultInstant): string => truncate(said.join(" "));

function truncate(text: string): string {
	const characters = [...text];
	return characters.length <= descriptionCharsMax ? text : `${characters.slice(0, descriptionCharsMax - 1).join("")}…`;
}
