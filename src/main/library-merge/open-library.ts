/**
 * Opens the user's library for a window. While the assigned place is missing, work goes into the home library, and the
 * first start that finds the place again merges that work. Runs before the lab service exists.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { QuorateError, unlessInvalid } from "../../shared/errors.ts";
import { type Computer, type LibraryPlace, libraryNotice, prepareLibrary } from "../catalog/library-place.ts";
import { endOutage, hasOutage, readOutage, writeOutage } from "../catalog/outage-file.ts";
import { acquireFileLock, type FileLock } from "../database/file-lock.ts";
import { makeFolder } from "../files/durable-folder.ts";
import { randomSuffix } from "../files/random-suffix.ts";
import { WriteLock } from "../lab-service/library/write-lock.ts";
import { ErrorLog } from "../run/error-log.ts";
import { stampOf } from "./file-tree.ts";
import { listItems } from "./library-items.ts";
import { type Failure, LibraryMerge } from "./library-merge.ts";
import { mergeCoursePlans, mergeOpenedFiles } from "./merge-courses.ts";
import { mergeMarking } from "./merge-marking.ts";
import { mergeMaterial, mergeTrash } from "./merge-material.ts";
import { matchLearners, mergeProgress, stampLearners } from "./merge-progress.ts";
import { mergeSessions } from "./merge-sessions.ts";
import { removeCopiedLearners } from "./old-copy.ts";

/** Each process that works in the home library holds a lock with such a name. */
const inUsePattern = /^(\.in-use-\w+)-lock$/;
const sentencesMax = 5;

export interface OpenLibrary extends Pick<LibraryPlace, "folder" | "notice"> {
	/** Call when the lab service has closed. The end of the process does the same. */
	close(): void;
}

/** Records what the home library has now, so that a later window merges whatever changes in it. */
export async function beginOutage(home: string): Promise<void> {
	await makeFolder(home);
	if (hasOutage(home)) return;
	const items = Object.fromEntries(listItems(home).map((item) => [item, stampOf(join(home, item))]));
	const learners = unlessInvalid(() => stampLearners(home));
	writeOutage(home, { version: 1, stamps: { ...items, ...learners }, names: {} });
}

async function workInHome(home: string): Promise<FileLock> {
	await beginOutage(home);
	return acquireFileLock(join(home, `.in-use-${randomSuffix()}`));
}

/** @throws QuorateError if another process works in the home library, or is merging it */
function lockHome(home: string): FileLock {
	try {
		for (const name of readdirSync(home).flatMap((each) => inUsePattern.exec(each)?.[1] ?? []))
			acquireFileLock(join(home, name)).release();
		return acquireFileLock(join(home, ".outage"));
	} catch (cause) {
		if (!(cause instanceof QuorateError) || cause.code !== "session-locked") throw cause;
		throw new QuorateError("session-locked", "Another Quorate is still using that folder", {
			advice: "Close it.",
			cause,
		});
	}
}

/** The order follows the references between the items. Marks come before the courses whose class lists they use. */
async function mergeAll(merge: LibraryMerge): Promise<void> {
	await merge.removeScratch();
	// Items of an unknown owner would be hidden, or visible to the wrong learner, so this step must not fail.
	matchLearners(merge);
	await new WriteLock(merge.library).run(() => mergeMaterial(merge));
	await mergeOpenedFiles(merge);
	await mergeProgress(merge);
	await mergeSessions(merge);
	await mergeTrash(merge);
	await mergeMarking(merge);
	await mergeCoursePlans(merge);
	await merge.removeScratch();
}

async function mergeOutage({ home, library }: Record<"home" | "library", string>): Promise<LibraryMerge | undefined> {
	const lock = lockHome(home);
	try {
		const outage = readOutage(home);
		if (outage === undefined) return undefined;
		const merge = new LibraryMerge({ home, library, outage });
		await mergeAll(merge);
		if (merge.failures.length === 0) endOutage(home);
		return merge;
	} finally {
		lock.release();
	}
}

function describeFailure(
	home: string,
	failures: readonly Failure[],
	remarks: readonly string[],
): LibraryPlace["notice"] {
	const log = new ErrorLog(home);
	const reasons = failures.map(({ item, error }) => {
		const { message, advice } = log.toView(error);
		return `${item === undefined ? "" : `${item}: `}${message.replace(/\.$/, "")}. ${advice}`.trim();
	});
	return libraryNotice("warning", {
		message: `Some of the work that you did while your library was missing is still in ${home}.`,
		kept: ["It is safe there, and Quorate will try to add it at the next start.", ...remarks].join(" "),
		advice: [...new Set(reasons)].slice(0, sentencesMax).join(" "),
	});
}

async function mergeWithNotice(place: Record<"home" | "library", string>): Promise<LibraryPlace["notice"]> {
	try {
		const merge = await mergeOutage(place);
		if (merge === undefined) return undefined;
		if (merge.failures.length > 0) return describeFailure(place.home, merge.failures, merge.remarks);
		if (!merge.hasMerged) return undefined;
		const message = "The work that you did while your library was missing is now in your library.";
		return libraryNotice(merge.remarks.length > 0 ? "warning" : "note", {
			message,
			kept: merge.remarks.join(" "),
			advice: "",
		});
	} catch (error) {
		return describeFailure(place.home, [{ error }], []);
	}
}

export async function openLibrary(computer?: Computer): Promise<OpenLibrary> {
	const { folder, notice, isFallback, unmergedHome, oldCopies = [] } = await prepareLibrary(computer);
	// A home library that cannot be written or read gets no work either, and the window says why.
	const lock = isFallback ? await workInHome(folder).catch(() => undefined) : undefined;
	const merged =
		unmergedHome === undefined ? undefined : await mergeWithNotice({ home: unmergedHome, library: folder });
	for (const old of oldCopies) if (!hasOutage(old)) await removeCopiedLearners({ old, library: folder });
	// The notice of a second library returns at the next start.
	const shown = merged ?? notice;
	return { folder, ...(shown !== undefined && { notice: shown }), close: () => lock?.release() };
}
