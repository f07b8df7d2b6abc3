/** The one learner of a library on a learning platform. Merges are unions, so their order does not matter. */
import { join } from "node:path";
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import { isSameName, knownNames } from "../../../../contract/learner-names.ts";
import { type LearnerView, normaliseNames } from "../../../../contract/progress-calls.ts";
import { unlessInvalid } from "../../../../shared/errors.ts";
import { removeSync } from "../../../files/held-file.ts";
import { shortHash } from "../format-1.ts";
import { findLearner, listLearners, putLearner, readRecord } from "../learner-tables.ts";
import { mergeRecord } from "../merge-record.ts";
import { earlierProgressFolder, ProgressDatabase } from "../progress-database.ts";
import { decodeCopyBody } from "./copy-body.ts";

function hasName(learner: LearnerView, name: string): boolean {
	const names = knownNames(learner);
	return isSameName(names, [name]) || names.some((person) => isSameName([person], [name]));
}

/**
 * Adds the learners with this name from the progress that the library inherited, so that the window can offer them. The
 * rest is other people's work, and is deleted here. The original stays where it was.
 */
function takeEarlierLearners(target: ProgressDatabase, libraryFolder: string, name: string): void {
	const folder = join(libraryFolder, earlierProgressFolder);
	const records = unlessInvalid(() =>
		new ProgressDatabase(folder).read((database) =>
			listLearners(database)
				.filter((learner) => hasName(learner, name) && learner.lessons.length + learner.works.length > 0)
				.map(({ id }) => readRecord(database, id)),
		),
	);
	// Another id, because the student may once have opened the platform's progress file in the other library.
	for (const record of records ?? [])
		target.write((database) => mergeRecord(database, { ...record, id: shortHash(["earlier", record.id]) }));
	removeSync(folder, { recursive: true });
}

/** @throws QuorateError if the library's own progress cannot be read or written */
export function joinPlatform(
	target: ProgressDatabase,
	libraryFolder: string,
	{ course, account, name, body }: CallRequest<"progress.joinPlatform">,
): CallReply<"progress.joinPlatform"> {
	const identity = { id: shortHash([course, account]), people: normaliseNames([name]) };
	// `savedMs` stays, because it decides which copy names the last lesson and the active work.
	target.write((database) =>
		putLearner(database, { lesson: null, savedMs: 0, ...findLearner(database, identity.id), ...identity }),
	);
	takeEarlierLearners(target, libraryFolder, name);
	if (body === "") return { learner: identity.id, problem: null };
	const record = decodeCopyBody(body);
	if (typeof record === "string") return { learner: identity.id, problem: record };
	const merged = unlessInvalid(() => target.write((database) => mergeRecord(database, { ...record, ...identity })));
	return { learner: identity.id, problem: merged === null ? "damaged" : null };
}
