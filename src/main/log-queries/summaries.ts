/** Summarises a session for the library without scanning its log. */

import type { CallReply } from "../../contract/calls.ts";
import { type CheckResult, readStoredResult } from "../../shared/check/result.ts";
import { QuorateError } from "../../shared/errors.ts";
import { isEndless } from "../../shared/plan/free-play.ts";
import { labIdentity } from "../../shared/plan/lab-identity.ts";
import { mapLabModules, toReference } from "../../shared/program/module-references.ts";
import { lessonTitleFile } from "../../shared/session/session.ts";
import type { FileSummaries } from "../catalog/file-summaries.ts";
import type { Session } from "../session-store/reader.ts";
import { buildThumbnail } from "./thumbnails.ts";

const damageReasonsMax = 100;

const noCheckCounts = { checksFailed: 0, checksUndecided: 0, checksBranch: 0 };

/** The list cannot know which branch a user will open, so it shows the one with the worst results. */
function worstCheckCounts({ branches }: Session): typeof noCheckCounts {
	const counts = branches.map(({ branch, head: { verdicts, finished } }) => {
		const results = verdicts.map((verdict) => readStoredResult(verdict, finished));
		const count = (wanted: CheckResult): number => results.filter((result) => result === wanted).length;
		return { checksFailed: count("failed"), checksUndecided: count("undecided"), checksBranch: branch };
	});
	counts.sort((a, b) => b.checksFailed - a.checksFailed || b.checksUndecided - a.checksUndecided);
	return counts[0] ?? noCheckCounts;
}

export function summariseSession(
	session: Session,
	cache: FileSummaries,
): NonNullable<CallReply<"sessions.list">["sessions"][number]["content"]> {
	const { header, plan, branches, damage } = session;
	const mainHead = session.head(0);
	const longest = branches.reduce(
		(best, { branch, head }) => (head.untilUs > best.head.untilUs ? { branch, head } : best),
		{ branch: 0, head: mainHead },
	);
	const isFromLesson = session.labFilePaths().includes(lessonTitleFile);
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
		...(isEndless(plan) && { isEndless: true }),
		isFromLesson,
		...(isFromLesson ? noCheckCounts : worstCheckCounts(session)),
		nodes: plan.nodes.length,
		thumbnail: buildThumbnail(session, longest.branch, cache),
	};
}

export interface SearchedNote {
	readonly text: string;
	readonly branch: number;
	readonly atUs: number | null;
}

/** The lab service keeps these of every session in memory. */
const searchedCharsMax = 500_000;

/** Empty if the notes are damaged, which must not hide the session. */
export function readSearchedNotes(session: Session): readonly SearchedNote[] {
	const notes: SearchedNote[] = [];
	let chars = 0;
	try {
		for (const { text, branch, pin } of session.notes()) {
			chars += text.length;
			if (chars > searchedCharsMax) break;
			notes.push({ text, branch, atUs: pin?.atUs ?? null });
		}
	} catch (error) {
		if (!(error instanceof QuorateError && error.code === "session-damaged")) throw error;
	}
	return notes;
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
