/** Call handlers for the marking screens. */

import { setImmediate } from "node:timers/promises";
import { zipSync } from "fflate/browser";
import type { CallName, CallReply, CallRequest } from "../../../contract/calls.ts";
import { palettes } from "../../../drawing/palette.ts";
import { handInFileName } from "../../../teaching/assignment/hand-in.ts";
import { contentIdOf } from "../../../teaching/lesson/editions/layout.ts";
import { deriveClassResults } from "../../../teaching/marking/class-results.ts";
import { matchingColumns } from "../../../teaching/marking/gradebook-fill.ts";
import { reconciliationTable } from "../../../teaching/marking/gradebooks.ts";
import { readPlatformTable } from "../../../teaching/marking/platform-tables.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { Drafts } from "../../teaching/course/drafts.ts";
import { type AnswerRelease, assessRelease } from "../../teaching/marking/answer-release.ts";
import { parseClassList } from "../../teaching/marking/class-list-file.ts";
import type { ClassMarking } from "../../teaching/marking/class-marking.ts";
import { drawDesign } from "../../teaching/marking/design-drawing.ts";
import { generateFeedbackFiles } from "../../teaching/marking/feedback-page.ts";
import {
	exportGradebook,
	exportNames,
	marksWorkbook,
	spreadsheetText,
} from "../../teaching/marking/gradebook-export.ts";
import type { MarkingFolder } from "../../teaching/marking/marking-folder.ts";
import { saveFailingRun } from "../../teaching/marking/program-marks.ts";
import { decodeTable } from "../../teaching/marking/tables.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import type { Assignments } from "./assignments.ts";
import { copyRunOnce, eraseRunCopies, type RunCopiesDependencies } from "./run-copies.ts";
import { findSimilarAnswers } from "./similar-answers.ts";

/** `unzip` ignores the UTF-8 flag of an entry from MS-DOS, the default system, and garbles accented names. */
const unixFileOptions = { os: 3, attrs: 0o100600 << 16 };

export interface MarkingCallsDependencies extends RunCopiesDependencies {
	readonly assignments: Assignments;
	readonly files: FileTransfers;
	readonly fileReader: ReaderClient;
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

export function markingCalls(dependencies: MarkingCallsDependencies): CallHandlers<CallName & `marking.${string}`> {
	const { assignments, library, files, fileReader } = dependencies;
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
		"marking.notedRuns": async ({ assignment, hash }) => ({
			runs: await assignments.folderOf(assignment).withHandIn(hash, (path) => fileReader.query("notedRuns", { path })),
		}),
		"marking.importRun": async ({ assignment, hash, run }) => {
			const folder = assignments.folderOf(assignment);
			const source = [hash, run, folder.load().results().isAnonymous];
			const session = await copyRunOnce(dependencies, { assignment, source }, (target) =>
				folder.withHandIn(hash, async (path, name) => {
					await fileReader.query("check", { path });
					// The window opens the first run of a file.
					if (run === 0) await fileReader.query("copy", { path, target });
					else await fileReader.query("takeRun", { path, run, target });
					return name;
				}),
			);
			return { session };
		},
		"marking.failingRun": async ({ assignment, hash, question, level }) => {
			const marking = assignments.folderOf(assignment).load();
			const results = marking.results();
			const source = [hash, question, level, contentIdOf(marking.key), results.isAnonymous];
			const session = await copyRunOnce(dependencies, { assignment, source }, async (target) => {
				const result = marking.records().results.find((candidate) => candidate.hash === hash);
				await saveFailingRun(target, marking.key, { result, question, level });
				const shown = results.files.find(({ attempt }) => attempt.result?.hash === hash)?.attempt.result;
				return handInFileName({ title: "Failing run", student: shown?.student ?? { name: "", number: "" } });
			});
			return { session };
		},
		"marking.drawDesign": ({ assignment, question, design, theme }) => {
			const { key } = assignments.folderOf(assignment).load();
			return { svg: drawDesign({ key, question, design }, { palette: palettes[theme] }) };
		},
		"marking.similarAnswers": ({ assignment }, _, signal) =>
			findSimilarAnswers(assignments.folderOf(assignment).load(), signal),
		"marking.remove": async ({ assignment }) => {
			await eraseRunCopies(dependencies, assignment);
			return emptyReply(assignments.folderOf(assignment).removeClass());
		},
	};
}
