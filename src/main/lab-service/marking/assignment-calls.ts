/** Call handlers for creating, handing in and marking assignments. */
import type { CallName, CallReply, CallRequest } from "../../../contract/calls.ts";
import { foldLog } from "../../../teaching/lesson/progress/lesson-work.ts";
import type { WorkPool } from "../../teaching/assignment/work-pool.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Owner } from "../connection/connection.ts";
import type { AttachedSessions } from "../progress/attached-sessions.ts";
import { loadAssignedLessons } from "./assignments.ts";
import { correctionCalls } from "./correction-calls.ts";
import { type MarkingCallsDependencies, markingCalls } from "./marking-calls.ts";

export type AssignmentCall = CallName & `${"assignments" | "marking"}.${string}`;

export interface AssignmentCallsDependencies extends MarkingCallsDependencies {
	readonly attached: AttachedSessions;
	readonly lessonWorker: WorkPool;
	readonly appVersion: string;
}

export function assignmentCalls(dependencies: AssignmentCallsDependencies): CallHandlers<AssignmentCall> {
	const { assignments, library, fileReader } = dependencies;
	return {
		"assignments.handIn": (request, { owner }) => createHandIn(dependencies, request, owner),
		"assignments.questions": async ({ lessons }) => ({
			lessons: (await fileReader.query("questions", {
				lessons: loadAssignedLessons(lessons, library.folder),
			})) as CallReply<"assignments.questions">["lessons"],
		}),
		"assignments.make": (request, connection) => assignments.make(request, connection),
		...correctionCalls(dependencies),
		...markingCalls(dependencies),
	};
}

async function createHandIn(
	{ assignments, attached, files, fileReader, lessonWorker, appVersion }: AssignmentCallsDependencies,
	{ header, lessons }: CallRequest<"assignments.handIn">,
	owner: Owner,
): Promise<CallReply<"assignments.handIn">> {
	// Two tasks, so that the one-file page can simulate on a worker that has no files.
	const work = { header: { ...header, quorate: appVersion }, lessons, nowMs: Date.now() };
	const recorded = await lessonWorker.run("recordHandIn", work);
	const { sessions, missingSessions } = await attached.find(
		owner,
		lessons.flatMap(({ log }) => foldLog(log).sessions),
	);
	const attachments = sessions.filter(({ notes }) => notes.length > 0).map(({ path }) => path);
	const target = files.newPath();
	await lessonWorker.run("writeHandIn", { target, recorded, attachments });
	const attachmentNames = attachments.length === 0 ? [] : await fileReader.query("attachmentNames", { path: target });
	return { file: assignments.offerHandIn(target, header), missingSessions, attachmentNames };
}
