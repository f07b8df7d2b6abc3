/** Identifies the content of a session file. Its bytes cannot, because a copy through SQLite changes some of them. */
import { handInField } from "../../application/assignment/hand-in.ts";
import { sha256Hex } from "../files/hash.ts";
import { fingerprintOf } from "./log-location.ts";
import type { Session } from "./reader.ts";

export interface SessionRevision {
	/** The same in all revisions of a session. */
	readonly fingerprint: string;
	/** Differs after any change. Null if the file is damaged. */
	readonly seal: string | null;
	/** A digest of the branches, events and notes. Unlike the seal, it stays when a paused run is merely closed. */
	readonly work: string;
	readonly latestBranch: number;
	readonly formatVersion: number;
	readonly isHandIn: boolean;
}

export function readRevision(session: Session): SessionRevision {
	const seal = session.readSeal();
	const branches = session.branches.map(({ head }) => [head.eventCount, head.digest, head.finished]);
	// Libraries have stored the digests of notes without pins, which must stay the same.
	const notes = [...session.notes()].map(({ branch, eventIndex, text, pin }) =>
		pin === undefined ? [branch, eventIndex, text] : [branch, eventIndex, text, pin.atUs, pin.node],
	);
	return {
		fingerprint: fingerprintOf(session.header),
		seal: seal === null ? null : Buffer.from(seal).toString("hex"),
		work: sha256Hex(JSON.stringify([branches, notes])),
		latestBranch: session.readLatestBranch(),
		formatVersion: session.formatVersion,
		isHandIn: session.field(handInField) !== undefined,
	};
}
