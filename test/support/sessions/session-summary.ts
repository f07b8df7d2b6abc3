/**
 * Summarises what this build reads from a session file. The summaries are stored next to the sample files of each
 * format version.
 */
import { createHash } from "node:crypto";
import { openSession, type Session } from "../../../src/main/session-store/reader.ts";
import { recordLengthWord } from "../../../src/shared/events/event-record.ts";
import { personField } from "../../../src/shared/session/session.ts";

function hashEvents(session: Session, branch: number): { readonly stored: number; readonly hash: string } {
	const hash = createHash("sha256");
	let stored = 0;
	for (const { index, words, start } of session.events({ branch })) {
		stored++;
		hash.update(`${index}:${words.subarray(start, start + (words[start + recordLengthWord] as number)).join(",")};`);
	}
	return { stored, hash: hash.digest("hex") };
}

/** Fields added in format 2. */
function summarizeFormat2(session: Session): object {
	return {
		answers: [...session.answers()].map(({ id, branch, eventIndex, question, answer }) => {
			return `${branch} ${eventIndex} ${question} ${answer} ${session.field({ subject: "answer", of: id, name: "mark" }) ?? ""}`;
		}),
		person: session.field(personField) ?? null,
		labFiles: session.labFilePaths(),
		guideBytes: Buffer.byteLength(session.guide() ?? ""),
	};
}

function summarizeSession(session: Session): object {
	const { header, plan, labText, branches } = session;
	return {
		lab: header.labId,
		seed: header.seed,
		detail: header.detail,
		labBytes: Buffer.byteLength(labText),
		nodes: plan.nodes.length,
		branches: branches.map(({ branch, parent, forkIndex, forkUs, name, head }) => ({
			branch,
			parent,
			forkIndex,
			forkUs,
			name,
			events: head.eventCount,
			untilUs: head.untilUs,
			finished: head.finished,
			digest: Buffer.from(head.digest).toString("hex"),
			checks: head.verdicts.map(({ id, ok }) => [id, ok]),
			commands: [...session.commands(branch)].map(({ atUs, origin, line }) => `${atUs} ${origin} ${line}`),
			...hashEvents(session, branch),
		})),
		notes: [...session.notes()].map(({ branch, eventIndex, text }) => `${branch} ${eventIndex} ${text}`),
		...(header.formatVersion > 1 ? summarizeFormat2(session) : {}),
	};
}

/** Returns one summary per run in the file. */
export function summarizeSessionFile(path: string): readonly object[] {
	const summaries: object[] = [];
	for (let run = 0, runs = 1; run < runs; run++) {
		const session = openSession(path, { run });
		runs = session.runCount;
		try {
			summaries.push(summarizeSession(session));
		} finally {
			session.close();
		}
	}
	return summaries;
}
