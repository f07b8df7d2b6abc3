/** Merges learners as their progress files would, and also the records of their hand-ins and their code. */
import { existsSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { isSameName, knownNames, shareStudentNumber } from "../../contract/learner-names.ts";
import type { LearnerView } from "../../contract/progress-calls.ts";
import { required } from "../../shared/errors.ts";
import type { Database } from "../database/database.ts";
import { makeFolder, renameDurably } from "../files/durable-folder.ts";
import { CodeCopies, codeStateFile } from "../lab-service/progress/code-copies.ts";
import { mergeHandIns } from "../teaching/progress/hand-in-table.ts";
import type { LearnerRecord } from "../teaching/progress/learner-record.ts";
import { findLearner, listLearners, readRecord } from "../teaching/progress/learner-tables.ts";
import { mergeRecord, resolveOwnerId } from "../teaching/progress/merge-record.ts";
import { ProgressDatabase } from "../teaching/progress/progress-database.ts";
import { ProgressStore } from "../teaching/progress/progress-store.ts";
import { listFiles } from "./file-tree.ts";
import { ownerOf } from "./item-owners.ts";
import { listItems } from "./library-items.ts";
import type { LibraryMerge } from "./library-merge.ts";

const itemOf = ({ id }: LearnerView): string => `learners/${id}`;
const stampOfLearner = ({ savedMs }: LearnerView): string => String(savedMs);

/** @throws QuorateError */
export const stampLearners = (library: string): Record<string, string> =>
	Object.fromEntries(new ProgressStore(library).list().map((learner) => [itemOf(learner), stampOfLearner(learner)]));

/**
 * A student who does not find their name during an outage types it again, and so gets a second learner. The name alone
 * identifies them in their personal library. In one that a class shares, it takes the student number too.
 */
function findSamePerson(learners: readonly LearnerView[], own: LearnerView): LearnerView | undefined {
	const names = knownNames(own);
	if (names.length === 0) return learners.find((learner) => knownNames(learner).length === 0);
	const [match, ...namesakes] = learners.filter((learner) => isSameName(knownNames(learner), names));
	if (match === undefined || namesakes.length > 0) return undefined;
	const sharesNumber = shareStudentNumber(own, match);
	if (sharesNumber !== null) return sharesNumber ? match : undefined;
	const includesUs = (others: readonly string[]): boolean =>
		others.length === 0 || others.some((other) => names.some((name) => isSameName([other], [name])));
	return learners.map(knownNames).every(includesUs) ? match : undefined;
}

function chooseId(database: Database, own: LearnerView, record: LearnerRecord): string {
	const id = resolveOwnerId(database, record);
	if (id !== own.id || findLearner(database, id) !== undefined) return id;
	return findSamePerson(listLearners(database), own)?.id ?? id;
}

const codeOf = ({ id }: LearnerView): string => `code/${id}`;

function hasNewWork(merge: LibraryMerge, own: LearnerView): boolean {
	const hasNewCode = existsSync(join(merge.home, codeOf(own))) && merge.isChanged(codeOf(own));
	return hasNewCode || merge.isChanged(itemOf(own), stampOfLearner(own));
}

const readOwnRecord = (merge: LibraryMerge, { id }: LearnerView): LearnerRecord =>
	required(
		new ProgressDatabase(merge.home).read((database) => readRecord(database, id)),
		"the progress of a listed learner",
	);

/** Records the id in the library of each learner who has worked during the outage. @throws QuorateError */
export function matchLearners(merge: LibraryMerge): void {
	const ownerIfChanged = (item: string): string | [] => {
		const owner = ownerOf(merge.home, item);
		return owner !== undefined && merge.isChanged(item) ? owner : [];
	};
	// A session changes no progress, but its owner must be in the library, or nobody could see it.
	const owners = new Set(listItems(merge.home).flatMap(ownerIfChanged));
	for (const own of new ProgressStore(merge.home).list()) {
		if (merge.hasName(itemOf(own)) || !(owners.has(own.id) || hasNewWork(merge, own))) continue;
		const record = readOwnRecord(merge, own);
		const id = new ProgressDatabase(merge.library).read((database) => chooseId(database, own, record));
		merge.recordName(itemOf(own), id ?? own.id);
	}
}

function mergeLogs(merge: LibraryMerge, own: LearnerView): void {
	const stored = readOwnRecord(merge, own);
	const { handIns } = new ProgressStore(merge.home).listHandIns({ learner: own.id });
	const record: LearnerRecord = {
		...stored,
		id: merge.nameOf("learners", own.id),
		lesson: stored.lesson && merge.nameOf("lessons", stored.lesson),
		lessons: stored.lessons.map((log) => ({ ...log, lesson: merge.nameOf("lessons", log.lesson) })),
	};
	new ProgressDatabase(merge.library).write((database) =>
		mergeHandIns(database, handIns, { own, merged: mergeRecord(database, record) }),
	);
}

/** The log has the code itself, and writes it out again on request. Other files in its folders are the student's. */
async function keepOtherFiles(
	merge: LibraryMerge,
	{ from, to }: Record<"from" | "to", string>,
	copies: readonly string[],
): Promise<void> {
	for (const path of listFiles(join(merge.home, from))) {
		const target = join(merge.library, to, path);
		const isQuorates = posix.basename(path) === codeStateFile || copies.includes(join(merge.home, from, path));
		if (isQuorates || existsSync(target)) continue;
		await makeFolder(dirname(target));
		await renameDurably(await merge.stage(`${from}/${path}`), target);
	}
}

async function moveLearner(merge: LibraryMerge, own: LearnerView): Promise<void> {
	const store = new ProgressStore(merge.home);
	// First without the copies of the code, so that one which cannot be read holds up nothing else.
	mergeLogs(merge, own);
	const copies = await new CodeCopies(merge.home, {
		read: async (key) => store.read(key).log,
		append: async (request) => store.append(request),
	}).syncAll(own.id);
	if (copies.length > 0) mergeLogs(merge, own);
	await keepOtherFiles(merge, { from: codeOf(own), to: `code/${merge.nameOf("learners", own.id)}` }, copies);
	await merge.discard(codeOf(own));
	// Saved sweeps and searches can be run again, and have the learner's commands and files.
	await merge.discard(`.batches/${own.id}`);
	store.remove({ learner: own.id });
}

/** Call after `matchLearners`, and after the lessons have their names. */
export async function mergeProgress(merge: LibraryMerge): Promise<void> {
	for (const own of new ProgressStore(merge.home).list())
		if (merge.hasName(itemOf(own))) await merge.attempt("Progress", () => moveLearner(merge, own));
}
