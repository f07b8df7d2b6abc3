/** Call handlers for the marking screens. */

import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { zipSync } from "fflate/browser";
import { handInFileName } from "../../../application/assignment/hand-in.ts";
import type { CallName, CallReply, CallRequest } from "../../../application/contract/calls.ts";
import { deriveClassResults } from "../../../application/marking/class-results.ts";
import { matchingColumns } from "../../../application/marking/gradebook-fill.ts";
import { reconciliationTable } from "../../../application/marking/gradebooks.ts";
import { readPlatformTable } from "../../../application/marking/platform-tables.ts";
import { palettes } from "../../../drawing/palette.ts";
import { Drafts } from "../../course/drafts.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { type AnswerRelease, assessRelease } from "../../marking/answer-release.ts";
import { parseClassList } from "../../marking/class-list-file.ts";
import type { ClassMarking } from "../../marking/class-marking.ts";
import { drawDesign } from "../../marking/design-drawing.ts";
import { generateFeedbackFiles } from "../../marking/feedback-page.ts";
import { exportGradebook, exportNames, marksWorkbook, spreadsheetText } from "../../marking/gradebook-export.ts";
import type { MarkingFolder } from "../../marking/marking-folder.ts";
import { saveFailingRun } from "../../marking/program-marks.ts";
import { decodeTable } from "../../marking/tables.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { Library } from "../library/library.ts";
import { newRecord } from "../library/owner-records.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import type { Assignments } from "./assignments.ts";
import { findSimilarAnswers } from "./similar-answers.ts";

/** `unzip` ignores the UTF-8 flag of an entry from MS-DOS, the default system, and garbles accented names. */
const unixFileOptions = { os: 3, attrs: 0o100600 << 16 };

export interface MarkingCallsDependencies {
	readonly assignments: Assignments;
	readonly library: Library;
	readonly files: FileTransfers;
	readonly fileReader: ReaderClient;
	/** Called when the session list changes. */
	onChange(): void;
}

type Download = CallReply<"marking.download">["file"];

const mediaTypes = {
	csv: "text/csv",
	json: "application/json",
	xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
	zip: "application/zip",
} as const;

export function offerDownload(
	files: FileTransfers,
	content: Uint8Array,
	stem: string,
	extension: keyof typeof mediaTypes,
	{ isPrivate = true } = {},
): Download {
	const { ticket, name, bytes } = files.addDownloadFromBytes(content, {
		name: `${stem}.${extension}`,
		mediaType: mediaTypes[extension],
		isPrivate,
	});
	return { ticket, name, bytes };
}

function releaseOf(marking: ClassMarking): AnswerRelease {
	const records = marking.records();
	return assessRelease({ deadline: marking.key.assignment.deadline, records, results: deriveClassResults(records) });
}

async function createDownload(
	files: FileTransfers,
	folder: MarkingFolder,
	kind: CallRequest<"marking.download">["kind"],
): Promise<Download> {
	const marking = folder.load();
	const { title } = marking.key.assignment;
	switch (kind) {
		case "key":
			return offerDownload(files, Buffer.from(folder.exchange.createBackup()), `${title}.key`, "json");
		case "assignment":
			return offerDownload(
				files,
				Buffer.from(`${JSON.stringify(marking.key.assignment)}\n`),
				`${title}.assignment`,
				"json",
				{ isPrivate: false },
			);
		case "reconciliation":
			return offerDownload(
				files,
				Buffer.from(spreadsheetText(reconciliationTable(marking.results()))),
				`${title} - files`,
				"csv",
			);
		case "feedback": {
			const withoutAnswers = !releaseOf(marking).isReleased;
			const pages = new Map<string, Buffer>();
			for (const { path, page } of generateFeedbackFiles(marking.results(), {
				title,
				withoutAnswers,
				key: marking.key,
			})) {
				pages.set(path, Buffer.from(page));
				// Drawing the designs of a class takes seconds, which other calls must not wait for.
				await setImmediate();
			}
			return offerDownload(
				files,
				zipSync(Object.fromEntries(pages), unixFileOptions),
				`${title} - feedback${withoutAnswers ? " without answers" : ""}`,
				"zip",
			);
		}
	}
}

async function exportMarksTable(
	files: FileTransfers,
	marking: ClassMarking,
	request: CallRequest<"marking.table">,
): Promise<CallReply<"marking.table">> {
	const { title } = marking.key.assignment;
	const { gradebook, column } = request;
	const fill = request.fill === null ? null : decodeTable(request.fill, "This file");
	if (fill !== null && column === null && (gradebook === "moodle" || gradebook === "canvas")) {
		const sheet = readPlatformTable(fill.table, gradebook);
		const matches = matchingColumns(sheet, { title, column });
		const columns = sheet.gradeColumns.map((index) => sheet.header[index] ?? "");
		if (matches.length !== 1)
			return { kind: "askColumn", columns: matches.length === 0 ? [...columns, title] : columns };
	}
	const { text, results, release, filled, warnings } = exportGradebook(marking, { ...request, fill });
	const withoutAnswers = !release.isReleased && gradebook !== "table" && gradebook !== "canvas";
	const stem = `${title} - ${exportNames[gradebook]}${withoutAnswers ? " without answers" : ""}`;
	const file =
		gradebook === "table" && request.isWorkbook === true
			? offerDownload(files, await marksWorkbook(results), stem, "xlsx")
			: offerDownload(files, Buffer.from(text), stem, gradebook === "gradescope" ? "json" : "csv");
	return { kind: "exported", file, filled, warnings };
}

export function markingCalls({
	assignments,
	library,
	files,
	fileReader,
	onChange,
}: MarkingCallsDependencies): CallHandlers<CallName & `marking.${string}`> {
	/**
	 * Library sessions imported from hand-ins, keyed by file hash and run, so that opening a run twice makes one copy.
	 */
	const sessionsByHandInRun = new Map<string, string>();
	const importOnce = async (id: string, importRun: () => Promise<string>): Promise<{ readonly session: string }> => {
		const cachedSession = sessionsByHandInRun.get(id);
		if (cachedSession !== undefined && (await library.entry(cachedSession)) !== null) return { session: cachedSession };
		const session = await importRun();
		sessionsByHandInRun.set(id, session);
		onChange();
		return { session };
	};
	return {
		"marking.continue": ({ assignment }) => assignments.folderOf(assignment).view(),
		"marking.add": async ({ assignment, upload, path, download }, connection) => {
			const uploaded = await files.end(connection, upload);
			return emptyReply(
				await assignments
					.folderOf(assignment)
					.add(uploaded.path, { name: path, download })
					.finally(() => files.discard(uploaded.path)),
			);
		},
		"marking.run": async ({ assignment }, connection, signal) => {
			const folder = assignments.folderOf(assignment);
			const onProgress = (done: number, total: number): void => connection.push("assignmentProgress", { done, total });
			await assignments.withMarkOptions({ onProgress, signal }, (options) => folder.mark(options));
			return folder.view();
		},
		"marking.preview": async ({ assignment, correction }, _, signal) => ({
			changes: await assignments.withMarkOptions({ onProgress: () => {}, signal }, (options) =>
				assignments.folderOf(assignment).preview(correction, options),
			),
		}),
		"marking.save": ({ assignment, changes }) =>
			assignments.folderOf(assignment).store.write((tables) => {
				const conflicts = changes.flatMap((change) => tables.apply(change));
				return { marks: tables.marks(), decisions: tables.decisions(), criteria: tables.criteria(), conflicts };
			}),
		"marking.roster": async ({ assignment, table }) => {
			const { roster, notes, warnings } = await parseClassList(table, "This file");
			return { notes: [...notes, ...assignments.folderOf(assignment).load().setRoster(roster)], warnings };
		},
		"marking.correct": ({ assignment, correction }) => emptyReply(assignments.folderOf(assignment).correct(correction)),
		"marking.table": (request) => exportMarksTable(files, assignments.folderOf(request.assignment).load(), request),
		"marking.release": ({ assignment }) => releaseOf(assignments.folderOf(assignment).load()),
		"marking.download": async ({ assignment, kind }) => {
			if (kind === "key" || kind === "assignment") new Drafts(library.folder).end(assignment);
			return { file: await createDownload(files, assignments.folderOf(assignment), kind) };
		},
		"marking.importRun": ({ assignment, hash, run }, { owner }) =>
			importOnce(`${owner} ${hash} ${run}`, () =>
				assignments.folderOf(assignment).withHandIn(hash, async (path, name) => {
					await fileReader.query("check", { path });
					// The window opens the first run of a file.
					if (run === 0) return library.importFile(path, name, owner);
					const target = join(library.incomingFolder(), randomUUID());
					await fileReader.query("takeRun", { path, run, target });
					return library.adopt(target, name, newRecord(owner));
				}),
			),
		"marking.failingRun": ({ assignment, hash, question, level }, { owner }) =>
			importOnce(`${owner} ${hash} ${question} ${level}`, async () => {
				const marking = assignments.folderOf(assignment).load();
				const result = marking.records().results.find((candidate) => candidate.hash === hash);
				const target = join(library.incomingFolder(), randomUUID());
				await saveFailingRun(target, marking.key, { result, question, level });
				const shown = marking.results().files.find(({ attempt }) => attempt.result?.hash === hash)?.attempt.result;
				return library.adopt(
					target,
					handInFileName({ title: "Failing run", student: shown?.student ?? { name: "", number: "" } }),
					newRecord(owner),
				);
			}),
		"marking.drawDesign": ({ assignment, question, design, theme }) => {
			const { key } = assignments.folderOf(assignment).load();
			return { svg: drawDesign({ key, question, design }, { palette: palettes[theme] }) };
		},
		"marking.similarAnswers": ({ assignment }, _, signal) =>
			findSimilarAnswers(assignments.folderOf(assignment).load(), signal),
		"marking.remove": ({ assignment }) => emptyReply(assignments.folderOf(assignment).removeClass()),
	};
}
