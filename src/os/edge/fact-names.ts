/** What players, edge servers, name servers and audiences publish. The invariant, the view and lessons read it. */
import { factName } from "../../shared/fact.ts";

/** The state of a player: twice a second while a film is playing, and whenever it starts, stalls, continues or ends. */
export const playerStated = factName<{
	readonly film: string;
	/** Number of the film on this node, across all its restarts. */
	readonly play: string;
	readonly phase: string;
	readonly positionUs: number;
	readonly bufferedUs: number;
	readonly bufferMaxUs: number;
	readonly lengthUs: number;
	readonly stalls: number;
	readonly stalledUs: number;
	readonly server: string;
	readonly kilobitsPerSecond: number;
}>("player.state");

/** How a segment was loaded. `key` is the segment. */
export const segmentLoaded = factName<{
	readonly key: string;
	readonly play: string;
	readonly segment: number;
	readonly rendition: number;
	readonly kilobitsPerSecond: number;
	readonly from: string;
	readonly tries: number;
	/** Time from the first try to the last byte. */
	readonly us: number;
	/** Duration of the last try. */
	readonly tryUs: number;
	/** The servers that the answer has passed, the farthest last. */
	readonly hops: readonly { readonly at: string; readonly did: string; readonly us: number }[];
}>("player.piece");

/** A segment starts to play. */
export const segmentPlayed = factName<{
	readonly film: string;
	readonly play: string;
	readonly segment: number;
	readonly segments: number;
	readonly bytes: number;
	readonly checksum: number;
}>("player.played");

/** A stall has ended. `key` is its number. */
export const filmStalled = factName<{
	readonly key: string;
	readonly play: string;
	readonly positionUs: number;
	readonly us: number;
}>("player.stall");

/** The state of a cache; published twice a second if it has changed. */
export const cacheStated = factName<{
	readonly policy: string;
	readonly capacityBytes: number;
	readonly bytes: number;
	readonly things: number;
	readonly evicted: number;
	readonly hits: number;
	readonly misses: number;
	readonly joined: number;
}>("edge.cache");

/** What a name server thinks of a server. `key` is the server. */
export const serverChecked = factName<{ readonly key: string; readonly state: "unknown" | "up" | "down" }>(
	"names.server",
);

/** The state of all viewers of an audience; published once a second if it has changed. */
export const audienceStated = factName<{
	readonly viewers: number;
	readonly playing: number;
	readonly stalled: number;
	readonly finished: number;
	readonly failed: number;
	readonly stalls: number;
}>("audience.state");
