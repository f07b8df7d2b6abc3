/** Selects the times at which the report draws the cluster. Does not read the log. */
import { capitalise } from "../../../shared/check/check-sentence.ts";
import type { DrawingOptions } from "../drawings.ts";
import type { ExportFilter } from "../source.ts";
import type { FaultTime, RunHistory } from "./report-history.ts";

/** The first violation of a check. */
export interface Violation {
	/** What happened at that time, with the check's name; without a capital or a full stop. */
	readonly summary: string;
	readonly atUs: number;
	readonly text: string;
}

export interface KeyTime {
	readonly atUs: number;
	/** Short reason for drawing this time. */
	readonly title: string;
	/** Sentences about the events at this time; may be empty. */
	readonly description: string;
}

export interface KeyTimeInput {
	readonly history: Pick<RunHistory, "faultTimes" | "omittedFaultTimeCount">;
	/** In time order. */
	readonly violations: readonly Violation[];
	readonly nodeCount: number;
	readonly filter: ExportFilter;
	readonly endUs: number;
	readonly options: Pick<DrawingOptions, "atUs">;
}

/** Above this size, drawings take much more space. */
const largeClusterNodes = 60;
const descriptionCharsMax = 300;

/** How many faults are drawn, and how many stories. */
export const drawingsMax = (nodeCount: number): number => (nodeCount > largeClusterNodes ? 2 : 6);

/**
 * Selects the time before the first fault, the faults in range up to a limit, the first check violation, the time that
 * the user selected, and the end.
 * @returns distinct times in ascending order, ending with `endUs`, and the number of fault times without a drawing
 */
export function selectKeyTimes({ history, violations, nodeCount, filter, endUs, options }: KeyTimeInput): {
	readonly keyTimes: readonly KeyTime[];
	readonly undrawnCount: number;
} {
	const { fromUs = 0 } = filter;
	const isInRange = (atUs: number): boolean => atUs >= fromUs && atUs <= endUs;
	const numberedFaults = history.faultTimes.map((fault, i) => ({
		...fault,
		name: i === 0 ? "the first fault" : `fault ${i + 1}`,
		title: i === 0 ? "First fault" : `Fault ${i + 1}`,
	}));
	const faults = numberedFaults.filter(({ atUs }) => isInRange(atUs));
	const drawnFaults = faults.slice(0, drawingsMax(nodeCount));
	const [firstFault] = faults;
	const [violation] = violations;
	const candidates: readonly (KeyTime | null)[] = [
		...drawnFaults.map((fault) => ({
			atUs: fault.atUs,
			title: fault.title,
			description: describeFault(fault),
		})),
		violation === undefined
			? null
			: { atUs: violation.atUs, title: capitalise(violation.summary), description: truncate(violation.text) },
		firstFault === undefined
			? null
			: { atUs: firstFault.atUs - 1, title: `Before ${firstFault.name}`, description: "" },
		options.atUs === undefined ? null : { atUs: options.atUs, title: "Selected time", description: "" },
	];
	const byTime = new Map<number, KeyTime>();
	for (const candidate of candidates) {
		if (candidate === null || !isInRange(candidate.atUs) || candidate.atUs === endUs) continue;
		const existing = byTime.get(candidate.atUs);
		byTime.set(
			candidate.atUs,
			existing === undefined
				? candidate
				: {
						...existing,
						description: [existing.description, `${candidate.title}.`, candidate.description]
							.filter((part) => part !== "")
							.join(" "),
					},
		);
	}
	const faultAtEnd = faults.find(({ atUs }) => atUs === endUs);
	const sorted = [...byTime.values()].sort((a, b) => a.atUs - b.atUs);
	const undrawnCount = faults.length - drawnFaults.length + history.omittedFaultTimeCount;
	return {
		keyTimes: [
			...sorted,
			{ atUs: endUs, title: "End", description: faultAtEnd === undefined ? "" : describeFault(faultAtEnd) },
		],
		undrawnCount,
	};
}

const describeFault = ({ sentences }: FaultTime): string => truncate(sentences.join(" "));

function truncate(text: string): string {
	const characters = [...text];
	return characters.length <= descriptionCharsMax ? text : `${characters.slice(0, descriptionCharsMax - 1).join("")}…`;
}
