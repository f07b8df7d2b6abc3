/**
 * Groups the files that students handed in into uploads, and identifies uploads and answers by content, so that the
 * teacher's marks survive renamed and moved files. Pure.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { type Flag, isTemporaryFlag, type MarkedHandIn, toAnonymousFlag } from "../assignment/marked-hand-in.ts";
import { compareDownloads, type DownloadOrder, downloadOrderOf } from "./downloads.ts";
import { compareText, nameKey } from "./names.ts";
import { parseCanvasSubmission } from "./platform-names.ts";
import { accountKey, type MarkingRecords, type OtherWork, type ReceivedFile, type Uploader } from "./records.ts";

export const shortDigest = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 16);

/** The prefix prevents spreadsheets from reading the digest as a number. */
export const answerDigest = (answer: string): string => `text-${shortDigest(answer)}`;

const canvasIdDigitsMax = 20;

/** When a file was handed in, as far as the platform tells it. */
export interface HandInOrder {
	/** Canvas numbers files as they arrive. Padded with zeros, so that it sorts as text; all zeros elsewhere. */
	readonly canvasFileId: string;
	readonly download: DownloadOrder;
}

/** Earliest first. */
export function compareHandInOrders(a: HandInOrder, b: HandInOrder): number {
	return compareText(a.canvasFileId, b.canvasFileId) || compareDownloads(a.download, b.download);
}

export const laterOrder = (a: HandInOrder, b: HandInOrder): HandInOrder => (compareHandInOrders(a, b) > 0 ? a : b);

/**
 * One distinct file from one sender (a platform account, or the name in the hand-in). Identical files from one sender
 * are one upload.
 */
export interface Upload {
	/**
	 * `SENDER.CONTENT_HASH`. The sender is a platform account (`moodle-12`), or `name-` and a digest of the typed name
	 * and number.
	 */
	readonly id: string;
	readonly files: readonly [string, ...string[]];
	/** The Moodle or Canvas account in the file's path, if any. */
	readonly uploader: Uploader | null;
	/** The newest download that has the file. */
	readonly download: DownloadOrder;
	readonly order: HandInOrder;
	/** Whether Canvas named every copy of the file `LATE`. */
	readonly isLateInCanvas: boolean;
	/** Null if the file is not a hand-in, or is not marked yet. */
	readonly result: MarkedHandIn | null;
	readonly otherWork?: OtherWork | undefined;
	/**
	 * Why the upload has no marks; null if it is marked. A `waiting` one needs no new file from the student. The reason
	 * for skipping a file never names it.
	 */
	readonly problem:
		| { readonly kind: "skipped"; readonly reason: string }
		| { readonly kind: "waiting" | "unreadable"; readonly reason: string; readonly anonymousReason: string }
		| null;
}

export function uploadId(uploader: Uploader | null, { student, hash }: Pick<MarkedHandIn, "student" | "hash">): string {
	const sender =
		uploader === null ? `name-${shortDigest(`${nameKey(student.name)}\n${student.number}`)}` : accountKey(uploader);
	return `${sender}.${hash.slice(0, 16)}`;
}

export const senderKeyOf = (id: string): string => id.slice(0, id.indexOf("."));
export const contentHashOf = (id: string): string => id.slice(id.indexOf(".") + 1);

/**
 * Whether two upload ids can denote one file that was moved into or out of the folder that names its uploader. The same
 * content under two different accounts is a copy instead.
 */
export const isMoved = (from: string, to: string): boolean =>
	contentHashOf(from) === contentHashOf(to) && [from, to].some((id) => id.startsWith("name-"));

export const isWaiting = ({ problem }: Pick<Upload, "problem">): boolean => problem?.kind === "waiting";

const notMarkedYet = "This file is not marked yet.";
const joinReasons = (flags: readonly Flag[]): string => flags.map(({ reason }) => reason).join(" ");

function findProblem(content: ReceivedFile["content"], result: MarkedHandIn | null): Upload["problem"] {
	if (content.kind === "skipped") return { kind: "skipped", reason: content.reason };
	if (content.kind !== "handIn")
		return { kind: "unreadable", reason: content.reason, anonymousReason: "This file cannot be opened." };
	if (result === null) return { kind: "waiting", reason: notMarkedYet, anonymousReason: notMarkedYet };
	if (result.isMarked) return null;
	const kind = result.flags.some(isTemporaryFlag) ? "waiting" : "unreadable";
	return { kind, reason: joinReasons(result.flags), anonymousReason: joinReasons(result.flags.map(toAnonymousFlag)) };
}

/** Every file is in exactly one upload. The order does not depend on paths. */
export function groupIntoUploads({ files, results }: Pick<MarkingRecords, "files" | "results">): readonly Upload[] {
	const resultByHash = new Map(results.map((result) => [result.hash, result]));
	const uploads = new Map<string, Upload>();
	for (const received of files) {
		const { file, uploader, content } = received;
		const result = content.kind === "handIn" ? (resultByHash.get(content.hash) ?? null) : null;
		// Unreadable files (no `work` id) are identified by path: two empty files have the same content, but not the same
		// author.
		const id = uploadId(
			uploader,
			result !== null && result.work !== "" ? result : { student: { name: "", number: "" }, hash: shortDigest(file) },
		);
		const existing = uploads.get(id);
		const problem = findProblem(content, result);
		const canvas = parseCanvasSubmission(file, uploader);
		const download = downloadOrderOf(received);
		const order = { canvasFileId: (canvas?.fileId ?? "").padStart(canvasIdDigitsMax, "0"), download };
		uploads.set(id, {
			id,
			files: existing === undefined ? [file] : [...existing.files, file],
			uploader,
			download:
				existing !== undefined && compareDownloads(existing.download, download) > 0 ? existing.download : download,
			order: laterOrder(existing?.order ?? order, order),
			isLateInCanvas: canvas?.isLate === true && existing?.isLateInCanvas !== false,
			result,
			otherWork: content.kind === "handIn" ? undefined : (content.otherWork ?? undefined),
			problem,
		});
	}
	return [...uploads.values()].sort((a, b) => compareText(a.id, b.id));
}
