/** Summarises a session for the library without scanning its log. */

import type { CallReply } from "../../application/contract/calls.ts";
import { lessonTitleFile } from "../../application/session/session.ts";
import { readStoredResult } from "../../shared/check/result.ts";
import { labIdentity } from "../../shared/plan/lab-identity.ts";
import { mapLabModules, toReference } from "../../shared/program/module-references.ts";
import type { Session } from "../session-store/reader.ts";
import type { QueryResult } from "./reader-protocol.ts";
import { buildThumbnail } from "./thumbnails.ts";

const damageReasonsMax = 100;

export function summariseSession(session: Session): NonNullable<QueryResult<"summary">["content"]> {
	const { header, plan, branches, damage } = session;
	const mainHead = session.head(0);
	const longest = branches.reduce(
		(best, { branch, head }) => (head.untilUs > best.head.untilUs ? { branch, head } : best),
		{ branch: 0, head: mainHead },
	);
	const isFromLesson = session.labFilePaths().includes(lessonTitleFile);
	const checkResults = isFromLesson ? [] : mainHead.verdicts;
	return {
		labId: header.labId,
		labIdentity: labIdentity(plan),
		title: plan.title,
		variant: plan.variant,
		seed: header.seed,
		detail: header.detail,
		createdMs: header.createdMs,
		events: branches.reduce((sum, { head, forkIndex }) => sum + head.eventCount - forkIndex, 0),
		untilUs: longest.head.untilUs,
		branches: branches.length,
		finished: damage === null && branches.every(({ head }) => head.finished),
		isFromLesson,
		checksFailed: checkResults.filter((checkResult) => readStoredResult(checkResult, mainHead.finished) === "failed")
			.length,
		checksUndecided: checkResults.filter(
			(checkResult) => readStoredResult(checkResult, mainHead.finished) === "undecided",
		).length,
		nodes: plan.nodes.length,
		thumbnail: buildThumbnail(session, longest.branch),
	};
}

export function describeSession(session: Session): Omit<CallReply<"sessions.describe">, "session"> {
	return {
		branches: session.branches.map(({ branch, parent, forkIndex, forkUs, name, head }) => ({
			branch,
			parent,
			name,
			forkIndex,
			forkUs,
			eventCount: head.eventCount,
			untilUs: head.untilUs,
			finished: head.finished,
			checks: head.verdicts.map((checkResult) => ({
				id: checkResult.id,
				result: readStoredResult(checkResult, head.finished),
			})),
		})),
		damage: (session.damage?.reasons ?? []).slice(0, damageReasonsMax).map((reason) => reason.slice(0, 4_000)),
		labText: mapLabModules(session.labText, toReference),
	};
}
