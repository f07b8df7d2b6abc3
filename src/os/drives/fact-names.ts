/** What the coordinator of the drives publishes. The invariant, the view and lessons read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** All units have been placed on drives. */
export const stripesPlaced = factName("drives.laidOut", {
	drives: is.number,
	stripes: is.number,
	/** Units of a stripe, and how many of them are needed to read it. */
	units: is.number,
	needed: is.number,
	/** Number of fixed drive sets that stripes are placed on; 0 for random placement. */
	sets: is.number,
});

/** The state at one time. `key` is this time, so that a view has all samples. */
export const stateSampled = factName("drives.sample", {
	key: is.string,
	day: is.number,
	drives: is.number,
	dead: is.number,
	replaced: is.number,
	silent: is.number,
	stripes: is.number,
	missing: is.number,
	lost: is.number,
	movedGigabytes: is.number,
});

/** Stripes have fewer units than are needed to read them. `total`: number of stripes that are lost now. */
export const stripesLost = factName("drives.lostStripes", {
	key: is.string,
	why: is.string,
	count: is.number,
	total: is.number,
	stripes: is.list(is.number),
});

/** Units of lost stripes were found again. `total`: number of stripes that are still lost. */
export const stripesFound = factName("drives.foundStripes", { count: is.number, total: is.number });
