import { expect, test } from "vitest";
import { labPlan } from "../../../../test/support/runs/lab-run.ts";
import type { LoadedSegment, PlayerState } from "../../../os/edge/view/model.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import { buildFilmModel } from "./drawing-model.ts";

const plan = labPlan("movie-night");
const loaded = (segment: number, from: string): LoadedSegment => ({
	segment,
	from,
	attemptUs: 0,
	edge: "",
	cacheResult: "",
	edgeUs: 0,
	originUs: 0,
	origin: "",
	rendition: 0,
	kilobitsPerSecond: 32,
	eventIndex: segment,
});
const player: PlayerState = {
	node: 0,
	name: "laptop",
	film: "movie",
	play: "1",
	kilobitsPerSecond: 32,
	phase: "playing",
	positionUs: 3_200_000,
	bufferedUs: 2_800_000,
	bufferMaxUs: 3_000_000,
	lengthUs: 60_000_000,
	stalls: 0,
	stalledUs: 0,
	server: "ohio-door",
	eventIndex: 9,
	segments: [0, 1, 2, 3]
		.map((segment) => loaded(segment, "chicago-door"))
		.concat([4, 5].map((segment) => loaded(segment, "ohio-door"))),
	stallHistory: [],
};
const second = 1_000_000;

test("labels played and buffered parts with their source city", () => {
	const model = buildFilmModel({ plan, view: undefined, player, sinceUs: 300_000 });
	expect(model).toMatchObject({
		screen: "playing",
		positionUs: 3.5 * second,
		bufferedUs: 2.5 * second,
		playheadUs: 3.5 * second,
		stalledUs: 0,
	});
	expect(model.parts).toEqual([
		{ fromUs: 0, toUs: 3.5 * second, city: "Chicago", isPlayed: true },
		{ fromUs: 3.5 * second, toUs: 4 * second, city: "Chicago", isPlayed: false },
		{ fromUs: 4 * second, toUs: 6 * second, city: "Ohio", isPlayed: false },
	]);
	expect(model.cities).toMatchObject([
		{ name: "Chicago", isDown: false },
		{ name: "Ohio", isDown: false },
	]);
});

test("a stall shifts later parts and grows while playback is stopped", () => {
	const stalled: PlayerState = {
		...player,
		phase: "stalled",
		positionUs: 4 * second,
		bufferedUs: 0,
		segments: player.segments.slice(0, 4),
		stalledUs: 400_000,
	};
	const stopped = buildFilmModel({ plan, view: undefined, player: stalled, sinceUs: 100_000 });
	expect(stopped).toMatchObject({ screen: "stopped", stalledUs: 500_000, playheadUs: 4.5 * second });
	expect(stopped.parts.at(-1)).toEqual({ fromUs: 4 * second, toUs: 4.5 * second, city: null, isPlayed: true });

	const later: PlayerState = {
		...player,
		positionUs: 5 * second,
		bufferedUs: second,
		stalledUs: 900_000,
		stallHistory: [{ eventIndex: 1, positionUs: 4 * second, durationUs: 900_000 }],
	};
	const model = buildFilmModel({ plan, view: undefined, player: later, sinceUs: 0 });
	expect(model.parts).toEqual([
		{ fromUs: 0, toUs: 4 * second, city: "Chicago", isPlayed: true },
		{ fromUs: 4 * second, toUs: 4.9 * second, city: null, isPlayed: true },
		{ fromUs: 4.9 * second, toUs: 5.9 * second, city: "Ohio", isPlayed: true },
		{ fromUs: 5.9 * second, toUs: 6.9 * second, city: "Ohio", isPlayed: false },
	]);
});

test("lists the cities before playback starts", () => {
	expect(buildFilmModel({ plan, view: undefined, player: undefined, sinceUs: 0 })).toMatchObject({
		screen: "starting",
		parts: [],
		cities: [{}, {}],
	});
});

test("marks the crash of a city where the playhead was at that time", () => {
	const view = {
		virtualUs: 10 * second,
		nodes: plan.nodes.map(({ name }) => ({ status: name.startsWith("chicago-") ? "down" : "up" })),
		faults: [{ kind: "nodeCrashed", atUs: 8 * second }],
	} as unknown as ProjectionSnapshot;
	const restarted = { ...view, nodes: view.nodes.map((node) => ({ ...node, status: "up" as const })) };
	expect(buildFilmModel({ plan, view, player, sinceUs: 0 }).crashUs).toBe(player.positionUs - 2 * second);
	expect(buildFilmModel({ plan, view: restarted, player, sinceUs: 0 }).crashUs).toBeNull();
});
