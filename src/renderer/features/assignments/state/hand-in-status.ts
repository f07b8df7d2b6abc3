/** Finds out whether the hand-in that a student saved last still has all their work. No rendering. */

import type { LabClient } from "../../../../contract/client.ts";
import type { Student } from "../../../../teaching/assignment/student.ts";
import { codeDigest } from "../../../../teaching/lesson/exercise.ts";
import type { ActionLog } from "../../../../teaching/lesson/progress/action-log.ts";
import { compactLog, foldLog } from "../../../../teaching/lesson/progress/lesson-work.ts";
import { isDesktop } from "../../../connection/transport.ts";
import { strings } from "../../../strings.ts";
import type { Learner } from "../../learners/state/learner.ts";
import { flushJournals } from "../../lessons/state/action-journal.ts";

export interface HandInStatus {
	readonly savedMs: number;
	readonly hasChanged: boolean;
}

/** In a browser, Quorate knows only that it made the file. */
export const describeHandIn = (status: HandInStatus): string =>
	isDesktop() ? strings.assignment.saveStatus(status) : strings.assignment.downloadStatus(status);

/** Covers the name, answers, commands, code and notes. Turning pages and testing a program do not change it. */
export async function digestWork(
	client: LabClient,
	{ learner, student }: { readonly learner: string; readonly student: Student },
	logs: readonly ActionLog[],
): Promise<string> {
	const parts: string[] = [];
	for (const log of logs) {
		const input = compactLog(log)
			.filter(({ kind }) => kind !== "next" && kind !== "back" && kind !== "finish")
			.map((action) => (action.kind === "code" ? [action.block, action.text] : action));
		if (input.length > 0) parts.push(JSON.stringify(input));
		const links = foldLog(log).sessions;
		if (links.length > 0) parts.push(...(await client.call("progress.readAttachedNotes", { learner, links })).notes);
	}
	return codeDigest(JSON.stringify([student.name, student.number, parts.sort()]));
}

/** @returns by work id, for the works that were saved on this computer @throws QuorateError */
export async function loadHandInStatuses(
	client: LabClient,
	{ id: learner, works }: Learner,
): Promise<ReadonlyMap<string, HandInStatus>> {
	const statuses = new Map<string, HandInStatus>();
	if (works.length === 0) return statuses;
	const isComplete = await flushJournals();
	const { handIns } = await client.call("progress.listHandIns", { learner });
	for (const { work, student, lessons } of works) {
		const saved = handIns.find((handIn) => handIn.work === work);
		if (saved === undefined) continue;
		const logs: ActionLog[] = [];
		for (const { lesson } of lessons) logs.push((await client.call("progress.read", { learner, work, lesson })).log);
		const hasChanged = !isComplete || saved.digest !== (await digestWork(client, { learner, student }, logs));
		statuses.set(work, { savedMs: saved.savedMs, hasChanged });
	}
	return statuses;
}
