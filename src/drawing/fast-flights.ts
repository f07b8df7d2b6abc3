/**
 * Messages that cross their link too fast for the eye during play. They are drawn as a sample of the traffic and are
 * not animated.
 */

interface Crossing {
	readonly enteredUs: number;
	/** Negative or infinite if unknown. */
	readonly arrivesUs: number;
}

interface LinkCrossing extends Crossing {
	readonly link: number;
	readonly direction: "forward" | "backward";
	readonly copy: number;
}

/** Three frames. */
const crossingMsMin = 50;
/** More symbols than this would cover each other on a link. */
export const fastFlightsPerDirectionMax = 16;

/** @param paceRatio simulated seconds per wall second */
export function isTooFastToFollow({ enteredUs, arrivesUs }: Crossing, paceRatio: number): boolean {
	return arrivesUs >= 0 && arrivesUs - enteredUs < crossingMsMin * 1_000 * paceRatio;
}

/**
 * Thins out the fast messages of each busy link direction evenly. Keeps the order, all slower messages and all
 * duplicates.
 */
export function sampleFastFlights<Flight extends LinkCrossing>(
	flights: readonly Flight[],
	paceRatio: number,
): readonly Flight[] {
	const byDirection = new Map<number, Flight[]>();
	for (const flight of flights) {
		if (flight.copy > 0 || !isTooFastToFollow(flight, paceRatio)) continue;
		const key = flight.link * 2 + (flight.direction === "forward" ? 0 : 1);
		const group = byDirection.get(key) ?? [];
		group.push(flight);
		byDirection.set(key, group);
	}
	const omitted = new Set(
		[...byDirection.values()].flatMap((group) => {
			const stride = Math.ceil(group.length / fastFlightsPerDirectionMax);
			return group.filter((_, index) => index % stride !== 0);
		}),
	);
	return flights.filter((flight) => !omitted.has(flight));
}
