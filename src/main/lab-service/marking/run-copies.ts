/**
 * The sessions in which a teacher views the runs of hand-ins. They belong to the class instead of a learner, so no list
 * of sessions has them, other computers cannot reach them, and they are deleted with the class.
 */
import { randomUUID } from "node:crypto";
import { chmod } from "node:fs/promises";
import { join } from "node:path";
import { sha256Hex } from "../../files/hash.ts";
import { remove } from "../../files/held-file.ts";
import { privateFileMode } from "../../files/permissions.ts";
import { classOwnerOf } from "../connection/connection.ts";
import type { Library } from "../library/library.ts";
import { emptyTrash } from "../library/library-usage.ts";
import type { SessionFileAccess } from "../library/session-file-access.ts";
import type { Runs } from "../runs/runs.ts";

const recordIdLength = 32;

export interface RunCopiesDependencies {
	readonly library: Library;
	readonly runs: Runs;
	readonly access: SessionFileAccess;
}

/**
 * @param source everything that the copy's content and name depend on
 * @param write creates the file, and returns its preferred name
 * @returns the session
 */
export async function copyRunOnce(
	{ library, runs }: RunCopiesDependencies,
	{ assignment, source }: { readonly assignment: string; readonly source: unknown },
	write: (target: string) => Promise<string>,
): Promise<string> {
	const record = { owner: classOwnerOf(assignment), id: sha256Hex(JSON.stringify(source)).slice(0, recordIdLength) };
	for (const [session, { id }] of await library.owners.ownedBy(record.owner))
		if (id === record.id && library.has(session)) return session;
	const target = join(library.incomingFolder(), randomUUID());
	try {
		const name = await write(target);
		await chmod(target, privateFileMode);
		const session = library.adopt(target, name, record);
		runs.forgetSession(session);
		return session;
	} finally {
		await remove(target);
	}
}

/** @throws QuorateError `session-locked` if another Quorate records into one; the call can then be repeated */
export async function eraseRunCopies(
	{ library, runs, access }: RunCopiesDependencies,
	assignment: string,
): Promise<void> {
	const owner = classOwnerOf(assignment);
	for (const session of await library.listOwned(owner)) {
		await Promise.all(runs.all.flatMap((run) => (run.session === session ? runs.stop(run.id) : [])));
		runs.forgetSession(session);
		await access.erase(session);
	}
	await emptyTrash(library, [...(await library.trashOwners.ownedBy(owner)).keys()]);
}
