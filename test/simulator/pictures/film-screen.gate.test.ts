/** Compares the film that the user sees with the memory of the player, also between the player's reports. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { filmHeightPx, paintFilmScreen } from "../../../src/drawing/film/film-painter.ts";
import { captionFactNames, readCaptions } from "../../../src/drawing/run-captions.ts";
import { SvgSurface } from "../../../src/drawing/svg-surface.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { asMap, type PlainMap } from "../../../src/shared/encoding/plain-value.ts";
import { required } from "../../../src/shared/errors.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { bufferedUsOf, type FilmScreen } from "../../../src/shared/view/film-screen.ts";
import { cardPlan } from "./first-experiments.ts";

interface Moment {
	readonly atUs: number;
	readonly screen: FilmScreen;
	readonly memory: PlainMap;
}

const faults = [
	[6, "crash chicago-door"],
	[13, "crash ohio-door"],
	[23, "restart *-door"],
	[32, "crash laptop"],
] as const;
/** Not a divisor of the period of the reports. */
const stepUs = 130_001;

function watch(): readonly Moment[] {
	const plan = cardPlan("movie-night", { parameters: { viewers: "0" } });
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const [projection, latest] = [new Projection(plan), new LatestFacts()];
	kernel.log.observe(latest);
	kernel.log.observe({ onEvent: (words, start, index) => projection.apply(words, start, index) });
	for (const [seconds, line] of faults) kernel.command(line, seconds * usPerSecond);
	const names = new Set(captionFactNames(plan, captionsByName));
	const moments: Moment[] = [];
	for (let atUs = stepUs; atUs < 33 * usPerSecond; atUs += stepUs) {
		kernel.advance({ untilUs: atUs });
		const cluster = { ...projection.snapshot(), virtualUs: atUs };
		const { screen } = readCaptions({ plan, cluster, facts: latest.query(names).entries }, captionsByName);
		const player = kernel.inspect(0)?.player;
		moments.push({ atUs, screen: required(screen, "the screen"), memory: asMap(structuredClone(player ?? {})) });
	}
	kernel.close();
	return moments;
}

const moments = watch();
const screenAt = (seconds: number): FilmScreen =>
	required(
		moments.find(({ atUs }) => atUs >= seconds * usPerSecond),
		"a moment",
	).screen;

function paint(screen: FilmScreen, isStill = false): string {
	const surface = new SvgSurface("film");
	const look = { hasBuffer: true, isStill };
	paintFilmScreen(surface, screen, { x: 0, y: 0, width: 300, height: filmHeightPx(300, look) }, look);
	return surface.take();
}

test("the phase, the position and the buffer are those in the player's memory", () => {
	const watching = moments.filter(({ memory }) => memory.phase === "playing" || memory.phase === "stalled");
	expect(watching.length).toBeGreaterThan(200);
	for (const { atUs, screen, memory } of watching) {
		expect(screen.phase, `${atUs}`).toBe(memory.phase);
		// The memory is read at the node's latest event, which is at most one report ago.
		const aheadUs = screen.positionUs - Number(memory.positionUs);
		expect(aheadUs, `${atUs}`).toBeGreaterThanOrEqual(0);
		expect(aheadUs, `${atUs}`).toBeLessThanOrEqual(screen.phase === "playing" ? usPerSecond / 2 : 0);
		expect(bufferedUsOf(screen) + aheadUs, `${atUs}`).toBe(memory.bufferedUs);
	}
});

test("the film moves with the time while it plays, and the wait grows while it stalls", () => {
	for (const [index, { screen }] of moments.entries()) {
		const before = moments[index - 1]?.screen;
		if (before?.phase !== screen.phase) continue;
		if (screen.phase === "playing") expect(screen.positionUs - before.positionUs).toBe(stepUs);
		if (screen.phase === "stalled") expect(screen.waitedUs - before.waitedUs).toBe(stepUs);
	}
});

test("it plays on from Ohio, stalls without a door, recovers, and goes dark with the laptop", () => {
	const phases = moments.map(({ screen }) => screen.phase).filter((phase, index, all) => phase !== all[index - 1]);
	expect(phases).toEqual(["idle", "starting", "playing", "stalled", "playing", "down"]);
	const sourcesAt = (seconds: number) => [...new Set(screenAt(seconds).buffer.map(({ source }) => source))];
	expect([sourcesAt(5), sourcesAt(12.9).at(-1), sourcesAt(22)]).toEqual([["Chicago"], "Ohio", []]);
	expect(paint(screenAt(12.9))).toContain("never stopped");
	expect(paint(screenAt(22))).toContain("Buffering…");
	expect(paint(screenAt(31))).toContain("stopped once");
});

test("reduced motion stills the picture", () => {
	const shapesAt = (seconds: number, isStill: boolean) =>
		paint(screenAt(seconds), isStill).match(/<(path|circle) [^>]*>/g);
	expect(shapesAt(4, false)).not.toEqual(shapesAt(5, false));
	expect(shapesAt(4, true)).toEqual(shapesAt(5, true));
});
