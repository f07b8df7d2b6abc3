/** Call handlers for correcting an assignment of the library. */
import { listUndecided, refuseCorrection } from "../../../application/assignment/correction/correction.ts";
import type { CallRequest } from "../../../application/contract/calls.ts";
import { contentIdOf } from "../../../application/lesson/editions/layout.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { toOwnDocument } from "../../lesson-catalog/lesson-documents.ts";
import { LibraryCorrection } from "../../marking/library-correction.ts";
import { WorkingCopies } from "../../marking/working-copies.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import { loadAssignedLessons } from "./assignments.ts";
import type { MarkingCallsDependencies } from "./marking-calls.ts";

type CorrectionCall = `assignments.${"reviewCorrection" | "correct" | "takeBack" | "readLesson" | "linkLesson"}`;

export function correctionCalls({ assignments, library }: MarkingCallsDependencies): CallHandlers<CorrectionCall> {
	const load = (request: CallRequest<"assignments.reviewCorrection">): LibraryCorrection => {
		const lessons = loadAssignedLessons(request.lessons, library.folder).map(({ text }) => text);
		return new LibraryCorrection({ ...request, lessons, library: library.folder });
	};
	const copiesOf = (assignment: string): WorkingCopies =>
		new WorkingCopies(library.folder, assignments.folderOf(assignment).readKey());
	return {
		"assignments.reviewCorrection": (request) => load(request).describe(),
		"assignments.correct": async ({ review: seen, ...request }, connection) => {
			const correction = load(request);
			const { review, verify } = correction.plan();
			if (canonicalJson(review) !== canonicalJson(seen))
				refuseCorrection("The lesson or the key has changed since this list was made", "Read the list once more.");
			if (listUndecided(review, request.choices).length > 0) refuseCorrection("A changed answer needs your decision");
			const corrected = await assignments.withSeedTester(connection, verify);
			correction.store(corrected);
			return { assignment: request.assignment, key: contentIdOf(corrected) };
		},
		"assignments.takeBack": ({ assignment, key }) => emptyReply(assignments.folderOf(assignment).takeBack(key)),
		"assignments.readLesson": ({ assignment, part }) =>
			toOwnDocument(
				copiesOf(assignment).original(part) ?? refuseCorrection("The key does not have this lesson's file"),
			),
		"assignments.linkLesson": ({ assignment, part, lesson }) => emptyReply(copiesOf(assignment).link(part, lesson)),
	};
}
