/** Splits the jobs of a batch into parts that separate processes can run: `--part 3/16`. Pure. */
import { QuorateError } from "../errors.ts";

export interface Part {
	/** 1-based. */
	readonly part: number;
	/** Number of parts. */
	readonly parts: number;
}

export const wholeBatch: Part = { part: 1, parts: 1 };

/** @throws QuorateError `usage` */
export function parsePart(text: string): Part {
	const [, part, parts] = (/^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? []).map(Number);
	if (part === undefined || parts === undefined || part < 1 || part > parts)
		throw new QuorateError("usage", `"${text}" is no part; write 3/16 for the third of 16`);
	return { part, parts };
}

/** Jobs are dealt round-robin, so that neighbouring expensive jobs are spread over all parts. */
export const isInPart = (index: number, { part, parts }: Part): boolean => index % parts === part - 1;

/** The index in the whole batch of the part's job at the zero-based `position`. */
export const indexInBatch = (position: number, { part, parts }: Part): number => position * parts + part - 1;

/** The number of jobs that the part gets out of `total`. */
export const partSize = (total: number, { part, parts }: Part): number =>
	Math.max(0, Math.ceil((total - part + 1) / parts));

/** Abbreviates ascending part numbers as `2,5-7`, which Slurm's `--array` accepts. */
export function formatPartList(numbers: readonly number[]): string {
	const starts = numbers.filter((number, index) => numbers[index - 1] !== number - 1);
	const ends = numbers.filter((number, index) => numbers[index + 1] !== number + 1);
	return starts.map((start, index) => (start === ends[index] ? `${start}` : `${start}-${ends[index]}`)).join(",");
}
