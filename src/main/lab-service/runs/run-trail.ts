/** Decides how far a long live run is repeated in advance, so that Undo and Show why need not begin at its start. Pure. */
import { usPerSecond } from "../../../shared/units.ts";
import type { RunTask } from "../../simulation/cluster-protocol.ts";

/** A shorter run is repeated in under a second. */
const trailEventsMin = 100_000;
/** A line that is typed this far in the past still finds the trailing run before it. */
const trailLagUs = 45 * usPerSecond;
const trailStepUs = 5 * usPerSecond;
/** A faster run needs the processor itself. */
const trailSpeedMax = 10;

export interface TrailedRun {
	readonly events: number;
	readonly virtualUs: number;
	readonly commands: RunTask["commands"];
	/** 0 during a pause. */
	readonly speed: RunTask["speed"];
}

/** A time before the user's last command, and well behind the run; 0 if the run is not to be trailed now. */
export function trailUsOf({ events, virtualUs, commands, speed }: TrailedRun): number {
	if (events < trailEventsMin || speed === "max" || speed > trailSpeedMax) return 0;
	// The watchdog's commands cannot be given to a kernel later on.
	if (commands.some(({ origin }) => origin !== "user")) return 0;
	const latestUs = Math.min(virtualUs - trailLagUs, commands.at(-1)?.atUs ?? Number.POSITIVE_INFINITY);
	return Math.max(0, latestUs - (latestUs % trailStepUs));
}
