/**
 * Summarises what a lab service reads from its library: courses, assignments, progress, drafts and sessions. The
 * summaries are stored next to the libraries that a release wrote.
 */
import { createHash } from "node:crypto";
import type { LabClient } from "../../../src/contract/client.ts";

const sha256 = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

async function summarizeCourses(client: LabClient): Promise<object> {
	const installed = await client.call("courses.list", { language: "en" });
	const authored = await client.call("coursePlans.list", {});
	const { items: listed } = await client.call("teaching.list", {});
	return {
		installed: installed.courses.map(({ id, title, edition, items }) => ({
			id,
			title,
			edition,
			items: items.map((item) => `${item.kind} ${item.id}`),
		})),
		plans: authored.plans.map((plan) => ({ ...plan, lastEdition: listed.find(({ id }) => id === plan.id)?.edition })),
		offered: authored.assignments.map(({ item }) => item),
		invalid: [...installed.invalid, ...authored.invalid],
	};
}

async function summarizeAssignments(client: LabClient): Promise<readonly object[]> {
	const { assignments } = await client.call("progress.listAssignments", {});
	return assignments.map(({ id, title, lessonCount, labsWithoutSolvers }) => ({
		id,
		title,
		lessonCount,
		labsWithoutSolvers,
	}));
}

async function summarizeProgress(client: LabClient): Promise<readonly object[]> {
	const summaries: object[] = [];
	for (const { id: learner, people, lessons, works } of (await client.call("progress.list", {})).learners) {
		const logs: object[] = [];
		for (const { work, lessons: begun } of [{ work: null, lessons }, ...works])
			for (const { lesson } of begun) {
				const { log } = await client.call("progress.read", { learner, work, lesson });
				logs.push({ work, lesson, log });
			}
		const { handIns } = await client.call("progress.listHandIns", { learner });
		summaries.push({ learner, people, students: works.map(({ student }) => student), logs, handIns });
	}
	return summaries;
}

async function summarizeDrafts(client: LabClient): Promise<readonly object[]> {
	const summaries: object[] = [];
	for (const { draft, title } of (await client.call("drafts.list", {})).drafts) {
		const { found } = await client.call("drafts.read", { draft });
		const files = found?.document.files?.map(({ path, text }) => `${path} ${sha256(text)}`);
		summaries.push({ draft, title, text: found?.document.text, files });
	}
	for (const { draft, title } of (await client.call("lessonEditor.listDrafts", {})).drafts) {
		const { found } = await client.call("lessonEditor.readDraft", { draft });
		const files = found?.document.files.map(({ name, bytes }) => `${name} ${sha256(bytes)}`);
		summaries.push({ draft, title, text: found?.document.text, files });
	}
	return summaries;
}

async function summarizeSessions(client: LabClient): Promise<readonly object[]> {
	const summaries: object[] = [];
	for (const { session } of (await client.call("sessions.list", {})).sessions) {
		const { run } = await client.call("runs.open", { session, branch: 0, salvage: false });
		const { events, digest } = await client.call("log.head", { runId: run.id });
		summaries.push({ session, events, digest });
	}
	return summaries;
}

export async function summarizeLibrary(client: LabClient): Promise<object> {
	return {
		courses: await summarizeCourses(client),
		assignments: await summarizeAssignments(client),
		progress: await summarizeProgress(client),
		drafts: await summarizeDrafts(client),
		sessions: await summarizeSessions(client),
	};
}
