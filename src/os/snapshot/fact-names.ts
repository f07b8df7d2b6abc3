/** What the branches of the bank publish. The invariants of snapshots, the view and the drawing of a lesson read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The first member starts a snapshot of so many members. */
export const snapshotBegun = factName("snapshot.begun", { snapshot: is.number, members: is.number });

/** A member has finished its part of a snapshot. */
export const partFinished = factName("snapshot.part", {
	snapshot: is.number,
	members: is.number,
	/** Money in the member's account. */
	balance: is.number,
	/** Money in transit to the member. */
	underway: is.number,
	/** Total money of all members at the start. */
	total: is.number,
	markersSent: is.number,
	/** Expected number for the whole snapshot. */
	markersExpected: is.number,
	/** The snapshot, so that views keep all of them. */
	key: is.string,
});

/** A branch has sent or received money. */
export const accountChanged = factName("snapshot.account", {
	balance: is.number,
	/** All money that the branch has sent and received. The difference between all branches is in transit. */
	sent: is.number,
	received: is.number,
	/** Its balance at the start. */
	opening: is.number,
});
