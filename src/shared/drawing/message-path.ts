/** Geometry of in-flight messages: progress in proportion to elapsed time, along the links of the route. Pure. */

export interface Point {
	readonly x: number;
	readonly y: number;
}

export interface Flight {
	readonly sentUs: number;
	/** Time of arrival or loss; undefined if not yet known. */
	readonly endUs: number | undefined;
	readonly outcome: "inFlight" | "delivered" | "lost" | "held";
}

/** A message with an unknown arrival time stops at this fraction of its route. */
const unknownArrivalRatioMax = 0.97;

/**
 * Fraction of the route covered at `atUs` (0..1), or undefined if the message is not in flight then.
 * @param expectedUs expected latency, used while the arrival time is unknown
 */
export function progressOf({ sentUs, endUs }: Flight, atUs: number, expectedUs: number): number | undefined {
	if (atUs < sentUs) return undefined;
	if (endUs === undefined) return Math.min(unknownArrivalRatioMax, (atUs - sentUs) / Math.max(1, expectedUs));
	if (atUs > endUs) return undefined;
	return endUs === sentUs ? 1 : (atUs - sentUs) / (endUs - sentUs);
}

/** The point at `ratio` along a polyline. Segments are weighted by `shares`, or by their length. */
export function pointAlong(path: readonly Point[], ratio: number, segmentWeights?: readonly number[]): Point {
	const first = path[0] ?? { x: 0, y: 0 };
	if (path.length < 2) return first;
	const weights = segmentWeights ?? path.slice(1).map((point, i) => distance(path[i] as Point, point));
	const totalWeight = weights.reduce((sum, weight) => sum + weight, 0);
	let remaining = Math.min(Math.max(ratio, 0), 1) * totalWeight;
	for (let i = 0; i < path.length - 1; i++) {
		const weight = weights[i] ?? 0;
		const from = path[i] as Point;
		const to = path[i + 1] as Point;
		if (remaining <= weight || i === path.length - 2)
			return interpolate(from, to, weight > 0 ? Math.min(1, remaining / weight) : 0);
		remaining -= weight;
	}
	return path.at(-1) as Point;
}

export function interpolate(from: Point, to: Point, ratio: number): Point {
	return { x: from.x + (to.x - from.x) * ratio, y: from.y + (to.y - from.y) * ratio };
}

export function distance(a: Point, b: Point): number {
	return Math.sqrt((b.x - a.x) * (b.x - a.x) + (b.y - a.y) * (b.y - a.y));
}

/** Offsets `at` perpendicular to the line, so that messages in opposite directions do not overlap. */
export function offsetFromLine(from: Point, to: Point, point: Point, offsetPx: number): Point {
	const length = distance(from, to) || 1;
	return { x: point.x - ((to.y - from.y) / length) * offsetPx, y: point.y + ((to.x - from.x) / length) * offsetPx };
}

export interface Edge {
	readonly a: number;
	readonly b: number;
	readonly costUs: number;
}

/**
 * Lowest-latency routes between vertices (Dijkstra), computed on demand and cached. The network uses the same routes,
 * so the drawing shows the links that a message really crosses.
 */
export class Routes {
	readonly #adjacency: readonly (readonly { readonly to: number; readonly costUs: number }[])[];
	readonly #cache = new Map<number, readonly number[]>();

	constructor(vertexCount: number, edges: readonly Edge[]) {
		const adjacency: { to: number; costUs: number }[][] = Array.from({ length: vertexCount }, () => []);
		for (const { a, b, costUs } of edges) {
			adjacency[a]?.push({ to: b, costUs });
			adjacency[b]?.push({ to: a, costUs });
		}
		this.#adjacency = adjacency;
	}

	/** @returns the vertices of the route, including both ends; empty if there is none */
	between(from: number, to: number): readonly number[] {
		const key = from * this.#adjacency.length + to;
		const cached = this.#cache.get(key);
		if (cached !== undefined) return cached;
		const route = this.#search(from, to);
		this.#cache.set(key, route);
		return route;
	}

	#search(from: number, to: number): readonly number[] {
		const count = this.#adjacency.length;
		const costs = new Float64Array(count).fill(Number.POSITIVE_INFINITY);
		const previous = new Int32Array(count).fill(-1);
		const visited = new Uint8Array(count);
		costs[from] = 0;
		for (let round = 0; round < count; round++) {
			let nearest = -1;
			for (let v = 0; v < count; v++)
				if (!visited[v] && (nearest < 0 || (costs[v] as number) < (costs[nearest] as number))) nearest = v;
			if (nearest < 0 || costs[nearest] === Number.POSITIVE_INFINITY || nearest === to) break;
			visited[nearest] = 1;
			for (const { to: next, costUs } of this.#adjacency[nearest] ?? []) {
				const cost = (costs[nearest] as number) + costUs;
				if (cost >= (costs[next] as number)) continue;
				costs[next] = cost;
				previous[next] = nearest;
			}
		}
		if (from !== to && previous[to] === -1) return [];
		const route = [to];
		for (let v = to; v !== from; ) {
			v = previous[v] as number;
			route.unshift(v);
		}
		return route;
	}
}
