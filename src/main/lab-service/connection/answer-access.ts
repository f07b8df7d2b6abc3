/** What a window must not get while the answers are turned off for it. */
import type { CallName, CallRequest } from "../../../contract/calls.ts";
import type { OpenedFile } from "../../../contract/opened-file.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { recogniseFile } from "../../../shared/text/file-kind.ts";
import { requireAnswersOn } from "../../catalog/answer-policy.ts";
import type { Connection } from "./connection.ts";

/** Includes marking, because the library stores the answer keys that were opened in it. */
function isForTeachers(call: CallName, request: unknown): boolean {
	if (call === "editor.trash" || call === "editor.restore")
		return (request as CallRequest<typeof call>).kind === "lesson";
	return (
		call === "lessons.export" ||
		call === "editor.readTask" ||
		(call.startsWith("assignments.") && call !== "assignments.handIn") ||
		["marking.", "teaching.", "coursePlans.", "lessonEditor."].some((group) => call.startsWith(group))
	);
}

/** @throws QuorateError `not-here` */
export function requireAccess(call: CallName, request: unknown, { isGuest }: Connection): void {
	if (!isForTeachers(call, request)) return;
	requireAnswersOn();
	if (isGuest)
		throw new QuorateError("not-here", "Answers and tools for teachers are turned off for other computers", {
			advice: "Use the computer on which Quorate runs.",
		});
}

export const hasAnswers = ({ lesson, text }: OpenedFile): boolean =>
	lesson !== undefined || (text !== undefined && recogniseFile(text.content) === "key");
