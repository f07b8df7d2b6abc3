/**
 * Decides where the user's library is, in the same way for every host. If an administrator has assigned another place,
 * the previous library stays in use until a window's start has copied it there. `library-merge` then takes the learners
 * out of it, and takes care of the work that is done while the assigned place is missing.
 */
import { existsSync, readdirSync } from "node:fs";
import { cp, readdir } from "node:fs/promises";
import { homedir, userInfo } from "node:os";
import { dirname, join } from "node:path";
import type { Push } from "../../contract/pushes.ts";
import { QuorateError, type SerialisedError, unlessInvalid } from "../../shared/errors.ts";
import { acquireFileLock } from "../database/file-lock.ts";
import { makeFolder } from "../files/durable-folder.ts";
import { translateFileSystemError } from "../files/file-errors.ts";
import { move, remove } from "../files/held-file.ts";
import { teacherFolders } from "./answer-policy.ts";
import { readLibraryMarker, writeLibraryMarker } from "./library-marker.ts";
import { type Account, readLibrarySetting } from "./library-setting.ts";
import { endOutage, hasOutage, readOutage } from "./outage-file.ts";

/** The home library can be any folder named Quorate, such as the program's own, so only these entries count. */
const workPattern =
	/\.quorate(-wal|-journal)?$|^(labs|lessons|code|\.(progress.*|courses|assignments|course-plans|marking|drafts))$/i;
const viewFolders = [".layouts", ".positions", ".origins", ".owners", ".batches", ".trash"];
const incompleteCopy = ".copying";
const completeCopy = ".copied";
const manualPage = "docs/teachers/install.md#school-computers";

export interface Computer extends Account {
	readonly settingFolders: readonly string[];
}

export interface LibraryPlace {
	readonly folder: string;
	/** For the first window. */
	readonly notice?: Push<"notice">;
	/** The folder is the home library, because the assigned place cannot be used. */
	readonly isFallback?: true;
	/** The home library, if it was such a fallback and has not been merged since. */
	readonly unmergedHome?: string;
	/** Libraries that were copied to the assigned place, and have not been used since except during an outage. */
	readonly oldCopies?: readonly string[];
}

function readUserName(): string {
	try {
		return userInfo().username;
	} catch {
		return process.env.USER ?? ""; // the account is not in the system's list
	}
}

const thisComputer = (): Computer => ({
	platform: process.platform,
	env: process.env,
	home: homedir(),
	get userName() {
		return readUserName();
	},
	// The computer's own setting wins over that of a portable folder.
	settingFolders: teacherFolders().toReversed(),
});

const homeLibrary = ({ home }: Computer): string => join(home, "Quorate");

function hasWork(folder: string): boolean {
	try {
		return readdirSync(folder).some((name) => workPattern.test(name) && !name.startsWith("._"));
	} catch {
		return false; // not created yet, or on a drive that is not connected
	}
}

/** The library to copy to a new place: that of an earlier setting, or else the home library. */
function previousLibrary(home: string, assigned: string): string {
	const earlier = readLibraryMarker(home)?.folder;
	return earlier !== undefined && earlier !== assigned && hasWork(earlier) ? earlier : home;
}

/** The assigned place was in use, and is gone. It must not be created again, or it would hide the real one. */
const isMissing = (home: string, assigned: string): boolean =>
	readLibraryMarker(home)?.folder === assigned && !existsSync(assigned);

const describeMissing = (assigned: string): string =>
	`Your library in ${assigned} is missing. Its drive may not be connected`;

/** @throws QuorateError if the administrator's setting is invalid */
export function findLibraryFolder(computer: Computer = thisComputer()): string {
	if (computer.env.QUORATE_LIBRARY) return computer.env.QUORATE_LIBRARY;
	const home = homeLibrary(computer);
	const assigned = readLibrarySetting(computer.settingFolders, computer);
	if (assigned === undefined || isMissing(home, assigned)) return home;
	const isAssignedReady = hasWork(assigned) && !existsSync(join(assigned, completeCopy));
	const previous = previousLibrary(home, assigned);
	return isAssignedReady || !hasWork(previous) ? assigned : previous;
}

/** Undefined unless `findLibraryFolder` falls back to the home folder. It reports an invalid setting itself. */
export function findLibraryWarning(computer: Computer = thisComputer()): string | undefined {
	if (computer.env.QUORATE_LIBRARY) return undefined;
	const home = homeLibrary(computer);
	const assigned = unlessInvalid(() => readLibrarySetting(computer.settingFolders, computer));
	if (!assigned || !isMissing(home, assigned)) return undefined;
	return `${describeMissing(assigned)}. For now, Quorate looks for your labs and lessons in ${home}.`;
}

/** Like `findLibraryFolder`, for the error log, which must have a place in any case. */
export function defaultLibraryFolder(computer: Computer = thisComputer()): string {
	try {
		return findLibraryFolder(computer);
	} catch {
		return homeLibrary(computer);
	}
}

/** The target looks empty until all is copied, so a start that is killed meanwhile hides nothing. */
async function stageCopy(source: string, assigned: string): Promise<void> {
	const staging = join(assigned, incompleteCopy);
	await remove(staging, { recursive: true });
	try {
		const names = await readdir(source);
		// This throws while another Quorate is recording a session.
		for (const name of names)
			if (name.endsWith(".quorate-lock")) acquireFileLock(join(source, name.slice(0, -"-lock".length))).release();
		await makeFolder(staging);
		for (const name of names)
			if (workPattern.test(name) || viewFolders.includes(name))
				await cp(join(source, name), join(staging, name), { recursive: true, preserveTimestamps: true });
		await move(staging, join(assigned, completeCopy));
	} finally {
		await remove(staging, { recursive: true });
	}
}

/** @returns whether `source` was copied */
async function copyIfNew(source: string, assigned: string): Promise<boolean> {
	const staged = join(assigned, completeCopy);
	const isNeeded = (): boolean => existsSync(staged) || (!hasWork(assigned) && hasWork(source));
	if (!isNeeded()) return false;
	const lock = acquireFileLock(join(assigned, incompleteCopy));
	try {
		if (!isNeeded()) return false;
		const isResumed = existsSync(staged);
		if (!isResumed) await stageCopy(source, assigned);
		for (const name of await readdir(staged))
			if (!existsSync(join(assigned, name))) await move(join(staged, name), join(assigned, name));
		await remove(staged, { recursive: true });
		// The source may have changed since an earlier start copied it.
		return !isResumed;
	} finally {
		lock.release();
	}
}

export function libraryNotice(
	tone: "note" | "warning",
	texts: Pick<SerialisedError, "message" | "kept" | "advice">,
): Push<"notice"> {
	return { runId: null, tone, text: texts.message, error: { code: "not-here", manualPage, ...texts } };
}

/** Without the setting, a library that was once copied away lacks all later work. */
function prepareHome(home: string): LibraryPlace {
	// From now on, its work is the library itself, which no merge may take away.
	if (hasOutage(home)) endOutage(home);
	const marker = readLibraryMarker(home);
	if (marker === undefined) return { folder: home };
	writeLibraryMarker(home, null);
	const texts = {
		message: `Quorate now uses the library in ${home} again.`,
		kept: `Your later work is still in ${marker.folder}.`,
		advice: "If you did not expect this, tell your teacher.",
	};
	return { folder: home, notice: libraryNotice("warning", texts) };
}

function secondLibraryNotice(other: string, assigned: string): Push<"notice"> {
	return libraryNotice("warning", {
		message: `You have a second library, in ${other}.`,
		kept: `Quorate uses the one in ${assigned}. The other's sessions, labs and answers to lessons are not shown here.`,
		advice: `Open the files that you need from there. Then rename ${other} to end this message.`,
	});
}

/** True also if there was no outage. */
function hadWorkBeforeOutage(home: string): boolean {
	const outage = unlessInvalid(() => readOutage(home));
	return outage == null || Object.keys(outage.stamps).length > 0;
}

async function prepareAssigned(home: string, assigned: string): Promise<LibraryPlace> {
	if (isMissing(home, assigned)) throw new QuorateError("not-here", describeMissing(assigned));
	const marker = readLibraryMarker(home);
	await makeFolder(dirname(assigned), { isPrivate: false });
	await makeFolder(assigned);
	// The administrator may have named the home library itself.
	if (assigned === home) return prepareHome(home);
	const source = previousLibrary(home, assigned);
	const hadWork = hadWorkBeforeOutage(home);
	// Work that is only from an outage is merged, even into an empty library, so that no copy of it stays behind.
	const isCopied = (source !== home || hadWork) && (await copyIfNew(source, assigned));
	const copied = isCopied ? source : undefined;
	if (copied === home) endOutage(home);
	const hasOwnWork = hasWork(home) && copied !== home && (marker?.hasOwnWork ?? hadWork);
	writeLibraryMarker(home, { folder: assigned, hasOwnWork });
	const oldCopies = [...new Set([copied ?? [], hasOwnWork || !hasWork(home) ? [] : home].flat())];
	const place = {
		folder: assigned,
		...(hasOutage(home) && { unmergedHome: home }),
		...(oldCopies.length > 0 && { oldCopies }),
	};
	const earlier = marker === undefined || [assigned, copied].includes(marker.folder) ? undefined : marker.folder;
	const other = earlier ?? (hasOwnWork ? home : undefined);
	if (other !== undefined) return { ...place, notice: secondLibraryNotice(other, assigned) };
	if (!isCopied) return place;
	const message = `Your library is now in ${assigned}.`;
	const kept = `Your work was copied there from ${source}, which Quorate no longer uses.`;
	return { ...place, notice: libraryNotice("note", { message, kept, advice: "" }) };
}

/** For the start of a window. Falls back to the home folder, with a warning, if the assigned place cannot be used. */
export async function prepareLibrary(computer: Computer = thisComputer()): Promise<LibraryPlace> {
	if (computer.env.QUORATE_LIBRARY) return { folder: computer.env.QUORATE_LIBRARY };
	const home = homeLibrary(computer);
	let assigned: string | undefined;
	try {
		assigned = readLibrarySetting(computer.settingFolders, computer);
		return assigned === undefined ? prepareHome(home) : await prepareAssigned(home, assigned);
	} catch (error) {
		const known = error instanceof QuorateError ? error : translateFileSystemError(error, assigned);
		const texts = {
			message: `${known?.message ?? `${assigned} cannot be reached`}.`,
			kept: `For now, your work is saved in ${home}, and Quorate will add it to your library when that is back.`,
			advice: "Your school may erase that folder when you log off, so save a copy of your work and tell your teacher.",
		};
		return { folder: home, isFallback: true, notice: libraryNotice("warning", texts) };
	}
}
