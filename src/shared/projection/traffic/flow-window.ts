/** Counts the requests and outcomes of each pair of nodes in a sliding second. Pure. */
import { type Flow, type FlowFailure, flowFailures, flowsMax } from "../../events/traffic.ts";
import { nodesMax } from "../../plan/plan.ts";
import { usPerSecond } from "../../units.ts";

export type Outcome = "served" | FlowFailure;

const marks = ["sent", "served", ...flowFailures] as const;
type Mark = (typeof marks)[number];
type Counts = Record<Mark, number>;

const windowUs = usPerSecond;
const failureShownUs = 3 * usPerSecond;
/** The counts saturate beyond this many marks in a second. */
const marksMax = 262_144;
const compactionMin = 1_024;

const emptyCounts = (): Counts => ({ sent: 0, served: 0, lost: 0, error: 0, timeout: 0 });

function changeCount(countsByCode: Map<number, number>, code: number, change: 1 | -1): void {
	const count = (countsByCode.get(code) ?? 0) + change;
	if (count === 0) countsByCode.delete(code);
	else countsByCode.set(code, count);
}

/** @param lingering decides if no request has ended in the window */
function toFlow(pair: number, counts: Counts, lingering: FlowFailure | undefined): Flow {
	const failedCount = counts.lost + counts.error + counts.timeout;
	const commonest = flowFailures.reduce((best, kind) => (counts[kind] > counts[best] ? kind : best));
	const current = failedCount > counts.served ? commonest : undefined;
	const failure = failedCount + counts.served === 0 ? lingering : current;
	return {
		from: Math.floor(pair / nodesMax),
		to: pair % nodesMax,
		count: counts.sent,
		servedCount: counts.served,
		failedCount,
		isFailing: failure !== undefined,
		...(failure !== undefined && { failure }),
	};
}

export class FlowWindow {
	/** Ascending. The entries before `#first` have left the window. */
	#timesUs: number[] = [];
	/** For each time, its pair and mark. */
	#codes: number[] = [];
	#first = 0;
	/** How often each code occurs from `#first` on. Counting a busy second for every frame would slow the run down. */
	#countsByCode = new Map<number, number>();
	/** The pairs whose latest outcome is a failure. */
	#lastFailures = new Map<number, { readonly atUs: number; readonly failure: FlowFailure }>();

	clone(): FlowWindow {
		const copy = new FlowWindow();
		copy.#timesUs = this.#timesUs.slice(this.#first);
		copy.#codes = this.#codes.slice(this.#first);
		copy.#countsByCode = new Map(this.#countsByCode);
		copy.#lastFailures = new Map(this.#lastFailures);
		return copy;
	}

	add({ from, to }: Pick<Flow, "from" | "to">, mark: Mark, atUs: number): void {
		const pair = from * nodesMax + to;
		const code = pair * marks.length + marks.indexOf(mark);
		this.#timesUs.push(atUs);
		this.#codes.push(code);
		changeCount(this.#countsByCode, code, 1);
		if (mark === "served") this.#lastFailures.delete(pair);
		else if (mark !== "sent") this.#lastFailures.set(pair, { atUs, failure: mark });
		this.#evict(atUs);
	}

	/** Ordered by sender and receiver. @param atUs not before the last mark */
	flowsAt(atUs: number): readonly Flow[] {
		const recentFailures = new Map([...this.#lastFailures].filter(([, last]) => last.atUs > atUs - failureShownUs));
		const countsByPair = new Map([...recentFailures.keys()].map((pair) => [pair, emptyCounts()]));
		// A run pauses before the events of its time. Without either end, ten requests a second would count as nine.
		const fromUs = atUs - windowUs + (this.#timesUs.at(-1) === atUs ? 1 : 0);
		const countsByCode = new Map(this.#countsByCode);
		for (let i = this.#first; (this.#timesUs[i] ?? fromUs) < fromUs; i++)
			changeCount(countsByCode, this.#codes[i] as number, -1);
		for (const [code, count] of countsByCode) {
			const pair = Math.floor(code / marks.length);
			const counts = countsByPair.get(pair) ?? emptyCounts();
			counts[marks[code % marks.length] as Mark] = count;
			countsByPair.set(pair, counts);
		}
		return [...countsByPair]
			.sort(([a], [b]) => a - b)
			.slice(0, flowsMax)
			.map(([pair, counts]) => toFlow(pair, counts, recentFailures.get(pair)?.failure));
	}

	#evict(atUs: number): void {
		const { length } = this.#timesUs;
		while ((this.#timesUs[this.#first] as number) <= atUs - windowUs || length - this.#first > marksMax) {
			changeCount(this.#countsByCode, this.#codes[this.#first] as number, -1);
			this.#first++;
		}
		if (this.#first < Math.max(compactionMin, length / 2)) return;
		this.#timesUs = this.#timesUs.slice(this.#first);
		this.#codes = this.#codes.slice(this.#first);
		this.#first = 0;
	}
}
