/** Remembers the branch and time at which a session was last viewed. Never changes the session file. */
import { stat } from "node:fs/promises";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { branchNumber, type Infer, text, timeUs, z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { Library } from "../library/library.ts";
import { type RunEntry, toRunView } from "../runs/run-entry.ts";
import type { Runs } from "../runs/runs.ts";

/** `fingerprint` identifies the file, which another one with the same name may replace. */
const storedPosition = z.object({
	fingerprint: text(1_024),
	branch: branchNumber,
	atUs: timeUs.nullable(),
	isUnseen: z.boolean().optional(),
});

/** @returns false if the library cannot be written, which must not disturb viewing */
export function savePosition(
	library: Library,
	{ session, branch, fingerprint }: Pick<RunEntry, "session" | "branch" | "fingerprint">,
	atUs: number | null,
	mark: { readonly isUnseen?: true } = {},
): boolean {
	try {
		library.writeViewFile("position", session, JSON.stringify({ fingerprint, branch, atUs, ...mark }));
		return true;
	} catch (error) {
		if (error instanceof Error && "code" in error) return false;
		throw error;
	}
}

/**
 * When each session was last viewed. Its own file cannot tell, because that changes when the recording is closed, which
 * for all live runs is when Quorate quits.
 */
export async function readViewedTimes(library: Library): Promise<ReadonlyMap<string, number>> {
	const times = new Map<string, number>();
	// The list of sessions must not depend on these files.
	const sessions = await library.listViewFiles("position").catch(() => []);
	await Promise.allSettled(
		sessions.map(async (session) =>
			times.set(session, (await stat(library.viewFilePath("position", session))).mtimeMs),
		),
	);
	return times;
}

function readStored(library: Library, session: string): Infer<typeof storedPosition> | undefined {
	try {
		return storedPosition.safeParse(JSON.parse(library.readViewFile("position", session) ?? "null")).data;
	} catch {
		return undefined; // unreadable, or not JSON
	}
}

/** The remembered position, or null if there is none or the session no longer has it. */
export async function loadPosition(
	{ library, runs }: { readonly library: Library; readonly runs: Runs },
	{ session, branch: requiredBranch }: CallRequest<"sessions.readPosition">,
): Promise<CallReply<"sessions.readPosition">["position"]> {
	const stored = readStored(library, session);
	if (stored === undefined || (requiredBranch ?? stored.branch) !== stored.branch) return null;
	const { fingerprint, ...position } = stored;
	const { branch, atUs } = position;
	try {
		const entry = await runs.open({ session, branch, salvage: true });
		return entry.fingerprint === fingerprint && (atUs ?? 0) <= toRunView(entry).virtualUs ? position : null;
	} catch (error) {
		// If the whole file is at fault, opening the main branch reports it.
		if (error instanceof QuorateError) return null;
		throw error;
	}
}
