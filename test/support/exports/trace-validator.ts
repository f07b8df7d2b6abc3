/**
 * Validates Trace Event JSON. Each event must have the fields of its phase, and the slices of a thread must nest or be
 * disjoint. A flow must not end before it starts, and its ID must be one that Perfetto can read: hexadecimal, at most
 * 64 bits.
 */

export interface TraceEvent {
	readonly ph: string;
	readonly name: string;
	readonly pid: number;
	readonly tid: number;
	readonly ts: number;
	readonly dur: number;
	readonly bind_id?: string;
	readonly flow_in?: true;
	readonly flow_out?: true;
	readonly args: { readonly [key: string]: unknown };
}

const phases = new Set(["M", "X", "i", "C"]);

function checkNesting(slices: readonly TraceEvent[]): void {
	const sorted = [...slices].sort((a, b) => a.ts - b.ts || b.dur - a.dur);
	const open: TraceEvent[] = [];
	for (const slice of sorted) {
		while ((open.at(-1)?.ts ?? 0) + (open.at(-1)?.dur ?? 0) <= slice.ts && open.length > 0) open.pop();
		const parent = open.at(-1);
		if (parent !== undefined && slice.ts + slice.dur > parent.ts + parent.dur)
			throw new Error(
				`${slice.name} at ${slice.ts} overlaps ${parent.name} at ${parent.ts} on thread ${slice.pid}/${slice.tid}`,
			);
		open.push(slice);
	}
}

/** @throws Error naming the invalid event and the rule */
export function checkTrace(text: string): readonly TraceEvent[] {
	const { traceEvents } = JSON.parse(text) as { readonly traceEvents: readonly TraceEvent[] };
	const threads = new Map<string, TraceEvent[]>();
	const namedTracks = new Set<string>();
	const flowStarts = new Map<string, number>();
	for (const event of traceEvents) {
		const eventText = `${JSON.stringify(event)}`;
		if (!phases.has(event.ph) || typeof event.name !== "string" || !Number.isInteger(event.pid))
			throw new Error(`not a trace event: ${eventText}`);
		if (event.ph === "M") {
			namedTracks.add(event.name === "process_name" ? `${event.pid}` : `${event.pid}/${event.tid}`);
			continue;
		}
		if (!Number.isInteger(event.ts) || event.ts < 0 || !Number.isInteger(event.tid))
			throw new Error(`no time or thread: ${eventText}`);
		if (!namedTracks.has(`${event.pid}`)) throw new Error(`a process without a name: ${eventText}`);
		if (event.ph === "X") {
			if (!Number.isInteger(event.dur) || event.dur < 0) throw new Error(`no duration: ${eventText}`);
			if (!namedTracks.has(`${event.pid}/${event.tid}`)) throw new Error(`a thread without a name: ${eventText}`);
			const key = `${event.pid}/${event.tid}`;
			const slices = threads.get(key) ?? [];
			slices.push(event);
			threads.set(key, slices);
		}
		const { bind_id: flowId } = event;
		if ((event.flow_in === true) !== (flowId !== undefined && event.flow_out !== true))
			throw new Error(`a flow must be either incoming or outgoing: ${eventText}`);
		if (flowId === undefined) continue;
		if (event.ph !== "X") throw new Error(`a flow is not bound to a slice: ${eventText}`);
		if (!/^0x[0-9a-f]{1,16}$/.test(flowId)) throw new Error(`a flow ID that Perfetto cannot read: ${eventText}`);
		if (event.flow_out === true) {
			if (flowStarts.has(flowId)) throw new Error(`a flow starts twice: ${eventText}`);
			flowStarts.set(flowId, event.ts);
		} else {
			if ((flowStarts.get(flowId) ?? Number.POSITIVE_INFINITY) > event.ts)
				throw new Error(`a flow ends before it starts: ${eventText}`);
			flowStarts.delete(flowId);
		}
	}
	for (const slices of threads.values()) checkNesting(slices);
	return traceEvents;
}
