/** Finds the unanswered request that a failed check is about, and the time at which to look at its handler. Pure. */
import type { Citations } from "../check/violation.ts";
import type { Message, ProgramTraffic } from "../projection/program-traffic.ts";
import { citedChains } from "./followed-request.ts";

export interface OverdueRequest {
	readonly server: string;
	readonly client: string;
	readonly type: string;
	readonly id: Message["id"];
	readonly arrivedUs: number;
	/** The client has given up by this time, while the server has neither replied nor crashed before it. */
	readonly atUs: number;
}

/**
 * Of the cited requests and their repeats, the oldest that is still open at the violation. If a late reply is the
 * violation, or only the end of the run has shown it, the time is the client's deadline instead.
 */
export function findOverdueRequest(traffic: ProgramTraffic, citations: Citations): OverdueRequest | null {
	const { untilUs } = citations;
	const requests = citedChains(traffic, citations)
		.chains.flat()
		.filter(({ deadlineUs }) => deadlineUs !== null);
	const nameOf = (node: number): string => traffic.plan.nodes[node]?.name ?? "";
	const openAt = (request: Message, atUs: number | null): readonly OverdueRequest[] => {
		const { from, to, type, id, deadlineUs, replies, deliveries } = request;
		const [arrival] = deliveries;
		if (arrival === undefined || atUs === null || deadlineUs === null) return [];
		const crash = traffic.crashes.find(({ node, index }) => node === to && index > arrival.index);
		const hasEnded = [crash, replies[0]].some((end) => end !== undefined && end.atUs < atUs);
		if (hasEnded || arrival.atUs >= deadlineUs || deadlineUs > atUs) return [];
		return [{ server: nameOf(to), client: nameOf(from), type, id, arrivedUs: arrival.atUs, atUs }];
	};
	const isAboutLateness = ({ replies }: Message): boolean =>
		untilUs === null || replies.some(({ deliveries }) => deliveries[0]?.atUs === untilUs);
	const [first = null] = [
		...requests.flatMap((request) => openAt(request, untilUs)),
		...requests.filter(isAboutLateness).flatMap((request) => openAt(request, request.deadlineUs)),
	];
	return first;
}
