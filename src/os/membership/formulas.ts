/** Expected detection times and numbers of messages according to the papers. Exact arithmetic only. */

/**
 * Mean number of periods until any member pings a crashed one, if each of the others pings a random one: 1 / (1 - (1 -
 * 1/(n-1))^(n-1)). In large groups it approaches e / (e - 1) = 1.582.
 * @source SWIM (2002), section 3.1, without lost messages
 */
export function meanDetectionPeriods(members: number): number {
	let missRatio = 1;
	for (let other = 1; other < members; other++) missRatio *= 1 - 1 / (members - 1);
	return 1 / (1 - missRatio);
}

/**
 * Messages per period of a whole group without faults: a ping and its answer for each member. @source SWIM, section 3.1
 */
export function swimMessagesPerPeriod(members: number): number {
	return 2 * members;
}

/** Logarithm to base 2 of (members + 1), rounded up. */
export function logOf(members: number): number {
	return 32 - Math.clz32(members);
}

/**
 * Time from suspected to dead. An update reaches all members after about log n periods. This is how long it takes until
 * the suspect learns of the suspicion, and until its answer reaches all members.
 * @source SWIM, section 4.2; the factor log n: Dadgar, Phillips, Currey, Lifeguard (DSN 2018), its suspicion
 */
export function suspicionDurationUs({
	factor,
	members,
	periodUs,
}: {
	readonly factor: number;
	readonly members: number;
	readonly periodUs: number;
}): number {
	return Math.round(factor * logOf(members) * periodUs);
}

/** Each member sends a heartbeat to each other member. */
export function heartbeatMessagesPerPeriod(members: number): number {
	return members * (members - 1);
}
