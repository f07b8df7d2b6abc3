/** Call handlers for correcting an assignment of the library. */

import type { CallRequest } from "../../../contract/calls.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { listUndecided, refuseCorrection } from "../../../teaching/assignment/correction/correction.ts";
import { contentIdOf } from "../../../teaching/lesson/editions/layout.ts";
import { Drafts } from "../../teaching/course/drafts.ts";
import { toOwnDocument } from "../../teaching/lesson-catalog/lesson-documents.ts";
import { LibraryCorrection } from "../../teaching/marking/library-correction.ts";
import { WorkingCopies } from "../../teaching/marking/working-copies.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import { loadAssignedLessons } from "./assignments.ts";
import type { MarkingCallsDependencies } from "./marking-calls.ts";

type CorrectionCall =
	`assignments.${"reviewCorrection" | "correct" | "takeBack" | "keepDraft" | "readLesson" | "linkLesson"}`;

export function correctionCalls({ assignments, library }: MarkingCallsDependencies): CallHandlers<CorrectionCall> {
	const drafts = new Drafts(library.folder);
	const load = (request: CallRequest<"assignments.reviewCorrection">): LibraryCorrection => {
		const lessons = loadAssignedLessons(request.lessons, library.folder).map(({ text }) => text);
		return new LibraryCorrection({ ...request, lessons, library: library.folder, drafts });
	};
	const copiesOf = (assignment: string): WorkingCopies =>
		new WorkingCopies(library.folder, assignments.folderOf(assignment).readKey());
	return {
		"assignments.reviewCorrection": (request) => load(request).describe(),
		"assignments.correct": async ({ review: seen, isPublishing = false, ...request }, connection) => {
			const correction = load(request);
			const planned = correction.plan();
			const { review } = planned;
			if (canonicalJson(review) !== canonicalJson(seen))
				refuseCorrection("The lesson or the key has changed since this list was made", "Read the list once more.");
			if (listUndecided(review, request.choices).length > 0) refuseCorrection("A changed answer needs your decision");
			const { verify } = isPublishing ? correction.plan({ isPublishing }) : planned;
			const corrected = await assignments.withSeedTester(connection, verify);
			correction.store(corrected);
			return { assignment: request.assignment, key: contentIdOf(corrected) };
		},
		"assignments.takeBack": ({ assignment, key }) => emptyReply(assignments.folderOf(assignment).takeBack(key)),
		"assignments.keepDraft": ({ assignment }) => emptyReply(drafts.begin(assignment)),
		"assignments.readLesson": ({ assignment, part, fromWorkingCopy = false }) => {
			const copies = copiesOf(assignment);
			const [copy, original] = [copies.find(part), copies.original(part)];
			const text = fromWorkingCopy ? (copy ?? original) : (original ?? copy);
			return toOwnDocument(text ?? refuseCorrection("The key does not have this lesson's file"));
		},
		"assignments.linkLesson": ({ assignment, part, lesson }) => emptyReply(copiesOf(assignment).link(part, lesson)),
	};
}
