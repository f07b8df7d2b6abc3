/** The connected windows, and pushes to several of them. */
import type { Push, PushName } from "../../../contract/pushes.ts";
import type { Connection, Owner } from "./connection.ts";

export class Connections {
	readonly all = new Set<Connection>();
	/** The window that started each scratch run (a lesson's temporary run), by run id. */
	readonly scratchOwners = new Map<string, Connection>();

	isWatched(runId: string): boolean {
		for (const connection of this.all) if (connection.watches(runId)) return true;
		return false;
	}

	/** Like `isWatched`, without the windows that are away. */
	isSeen(runId: string): boolean {
		for (const connection of this.all) if (connection.watches(runId) && !connection.isAway) return true;
		return false;
	}

	pushToWatchers<Name extends PushName>(runId: string, push: Name, content: Push<Name>): void {
		for (const connection of this.all) if (connection.watches(runId)) connection.push(push, content);
	}

	/** @param owner of the work that the push is about; only their windows get it */
	broadcast<Name extends PushName>(push: Name, content: Push<Name>, owner: Owner = null): void {
		for (const connection of this.all) if (connection.canSee(owner)) connection.push(push, content);
	}
}
