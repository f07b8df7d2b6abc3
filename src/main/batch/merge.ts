/** Names the journals of a batch's parts, and joins them into the results of the unsplit batch. */
import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { formatPartList, type Part, partSize } from "../../shared/batch/part.ts";
import { QuorateError } from "../../shared/errors.ts";
import { identityDifference } from "./identity.ts";
import {
	type JournalHeader,
	journalProgress,
	type ResultSchema,
	readJournal,
	readJournalHeader,
	refuseNewerJournal,
} from "./journal.ts";

/**
 * The journal next to the output file: `runs.csv.part-3-of-16.jsonl`, or `runs.csv.progress.jsonl` for an unsplit
 * batch.
 */
export const journalPath = (out: string, part: Part | null): string =>
	`${out}.${part === null ? "progress" : `part-${part.part}-of-${part.parts}`}.jsonl`;

export interface FoundParts {
	/** The header of one part. All parts have the same identity, total and details. */
	readonly header: JournalHeader;
	/** By part number. */
	readonly paths: ReadonlyMap<number, string>;
}

export interface MergeRules<Result> {
	readonly schema: ResultSchema<Result>;
	/** As in `Batch`: a part is complete at such a result, and the merge ends at the first. */
	isLast?(result: Result): boolean;
}

/** @throws QuorateError `usage` if there is no part, or if the parts belong to different batches */
export function findParts(out: string, kind: string): FoundParts {
	const folder = dirname(out);
	const prefix = basename(out);
	const names = (existsSync(folder) ? readdirSync(folder) : []).filter(
		(name) => name.startsWith(prefix) && /^\.part-\d+-of-\d+\.jsonl$/.test(name.slice(prefix.length)),
	);
	const parts = names.sort().map((name) => {
		const path = join(folder, name);
		const header = readJournalHeader(path);
		if (header?.identity.kind === kind && journalPath(prefix, header) === name) return { path, header };
		refuseNewerJournal(path);
		throw new QuorateError("usage", `${path} is damaged, was renamed, or is not a part of a ${kind}`, {
			advice: "Remove it, and run that part again.",
		});
	});
	const [first] = parts;
	if (first === undefined)
		throw new QuorateError("usage", `No parts of ${out} found`, {
			advice: "Run all parts with --part and the same --out first.",
		});
	for (const { path, header } of parts) {
		const isSameSplit = header.parts === first.header.parts && header.total === first.header.total;
		const difference =
			identityDifference(header.identity, first.header.identity) ?? (isSameSplit ? null : "another number of parts");
		if (difference !== null)
			throw new QuorateError(
				"usage",
				`${path} and ${first.path} are not parts of the same ${kind}: one was made with ${difference}`,
				{
					kept: "Nothing was merged.",
					advice: "Remove the parts that do not belong, and run them again.",
				},
			);
	}
	return { header: first.header, paths: new Map(parts.map(({ path, header }) => [header.part, path])) };
}

function requireComplete<Result>(
	{ header: { parts, total }, paths }: FoundParts,
	{ schema, isLast }: MergeRules<Result>,
): void {
	const numbers = Array.from({ length: parts }, (_, index) => index + 1);
	const missing = numbers.filter((part) => !paths.has(part));
	const unfinished = numbers.filter((part) => {
		const path = paths.get(part);
		if (path === undefined) return false;
		const { saved, last } = journalProgress(path, schema);
		return saved < partSize(total, { part, parts }) && (last === undefined || isLast?.(last) !== true);
	});
	if (missing.length + unfinished.length === 0) return;
	const problems = Object.entries({ Missing: missing, Unfinished: unfinished }).flatMap(([label, list]) =>
		list.length === 0 ? [] : `${label} ${list.length === 1 ? "part" : "parts"}: ${formatPartList(list)} of ${parts}`,
	);
	const [next] = [...missing, ...unfinished];
	throw new QuorateError("usage", problems.join(". "), {
		kept: "Nothing was merged.",
		advice: `Run each of them, such as --part ${next}/${parts}, then merge again.`,
	});
}

/**
 * Returns the results of all parts in index order. They are read as they are consumed.
 * @throws QuorateError `usage`, naming the parts that are missing or unfinished
 */
export function mergeParts<Result>(found: FoundParts, rules: MergeRules<Result>): Iterable<Result> {
	requireComplete(found, rules);
	const { parts, total } = found.header;
	const readers = Array.from({ length: parts }, (_, index) =>
		readJournal(found.paths.get(index + 1) as string, rules.schema),
	);
	return (function* (): Generator<Result> {
		for (let index = 0; index < total; index++) {
			const next = (readers[index % parts] as Generator<Result, void>).next();
			if (next.done === true)
				throw new QuorateError("usage", `Part ${(index % parts) + 1} changed during the merge`, {
					advice: "Merge again.",
				});
			yield next.value;
			if (rules.isLast?.(next.value) === true) return;
		}
	})();
}
