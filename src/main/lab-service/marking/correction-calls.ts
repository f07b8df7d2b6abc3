/** Call handlers for correcting an assignment that students have. */
import { type AssignmentKey, readKey } from "../../../application/assignment/assignment.ts";
import type { CallRequest } from "../../../application/contract/calls.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { planCorrection } from "../../assignment/correct-assignment.ts";
import { PlanFolder } from "../../course/plan-folder.ts";
import { readKeyFile } from "../../marking/key-file.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import { loadAssignedLessons } from "./assignments.ts";
import type { MarkingCallsDependencies } from "./marking-calls.ts";

type Request = CallRequest<"assignments.reviewCorrection">;

export function correctionCalls({
	assignments,
	library,
	files,
}: MarkingCallsDependencies): CallHandlers<
	"assignments.reviewCorrection" | "assignments.correct" | "assignments.keepCorrection"
> {
	/** Corrections that were made on this computer count, even if the teacher opens the key from before them. */
	const findKey = (source: Request["source"]): AssignmentKey => {
		if ("assignment" in source) return assignments.folderOf(source.assignment).load().key;
		const key = readKey(source.key, "This file");
		return assignments.folderOf(key.assignment.id).correctedVersionOf(key) ?? key;
	};
	const plan = ({ source, lessons, choices }: Request) => {
		const key = findKey(source);
		const assigned = loadAssignedLessons(lessons, library.folder);
		return { key, assigned, ...planCorrection({ key, lessons: assigned.map(({ text }) => text), choices }) };
	};
	return {
		"assignments.reviewCorrection": (request) => {
			const { key, review } = plan(request);
			const { title, edition, parts } = key.assignment;
			const lessons = parts.flatMap(({ cases }) =>
				cases.slice(0, 1).map(({ lesson }) => ({ id: lesson.id, title: lesson.title })),
			);
			return { title, edition, lessons, review };
		},
		"assignments.correct": ({ review: seen, ...request }, connection) => {
			const { review, verify, assigned } = plan(request);
			if (canonicalJson(review) !== canonicalJson(seen))
				throw new QuorateError("usage", "The lesson or the key has changed since this list was made", {
					advice: "Close this dialog, open it again, and read the list once more.",
				});
			return assignments.offerFiles(verify, assigned, (done, total) =>
				connection.push("assignmentProgress", { done, total }),
			);
		},
		"assignments.keepCorrection": ({ ticket }) => {
			const key = readKeyFile(files.get(ticket).path);
			assignments.folderOf(key.assignment.id).open(key);
			return emptyReply(new PlanFolder(library.folder).updateOffered(key.assignment));
		},
	};
}
