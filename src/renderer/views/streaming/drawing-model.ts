/**
 * View model for the streaming lesson drawing: a timeline of played parts, stalls and buffered parts, each with its
 * source city. Pure.
 */

import { type PlayerState, readPlayers } from "../../../os/edge/view/model.ts";
import { cityName } from "../../../os/edge/view/screen.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";

/** A part of the timeline. Times count from the start of playback and include stalls. */
export interface FilmPart {
	readonly fromUs: number;
	readonly toUs: number;
	/** Null for a stall. */
	readonly city: string | null;
	readonly isPlayed: boolean;
}

export interface FilmCity {
	readonly name: string;
	/** All of its servers are down. */
	readonly isDown: boolean;
}

export interface FilmModel {
	readonly screen: "starting" | "playing" | "stopped" | "finished";
	readonly positionUs: number;
	/** Loaded but not yet played. */
	readonly bufferedUs: number;
	/** Total stall time. */
	readonly stalledUs: number;
	/** Playhead position on the timeline. */
	readonly playheadUs: number;
	/** Where on the timeline the playhead was at the latest crash; null unless a city is down during the film. */
	readonly crashUs: number | null;
	readonly parts: readonly FilmPart[];
	readonly cities: readonly FilmCity[];
}

interface FilmInput {
	readonly plan: Plan;
	readonly view: ProjectionSnapshot | undefined;
	readonly player: PlayerState | undefined;
	/** Time since the player last published its state. */
	readonly sinceUs: number;
}

const screens: { readonly [phase: string]: FilmModel["screen"] } = {
	playing: "playing",
	stalled: "stopped",
	stopped: "stopped",
	finished: "finished",
};

/** The film of the first player. Without a view, no city is down. */
export function readFilm(
	{ plan, facts, atUs, nameOf }: Omit<CaptionProps, "statusOf">,
	view?: ProjectionSnapshot,
): FilmModel {
	const [player] = readPlayers({ plan, facts, nameOf, statusOf: () => "up" });
	const publishedAtUs = facts.find(({ index }) => index === player?.eventIndex)?.atUs ?? atUs;
	return buildFilmModel({ plan, view, player, sinceUs: Math.max(0, atUs - publishedAtUs) });
}

export function buildFilmModel({ plan, view, player, sinceUs }: FilmInput): FilmModel {
	const cities = listCities(plan, view);
	if (player === undefined)
		return {
			screen: "starting",
			positionUs: 0,
			bufferedUs: 0,
			stalledUs: 0,
			playheadUs: 0,
			crashUs: null,
			parts: [],
			cities,
		};
	const screen = screens[player.phase] ?? "starting";
	// The player publishes twice a second, so extrapolate playback or the stall.
	const playedUs = screen === "playing" ? Math.min(sinceUs, player.bufferedUs) : 0;
	const waitedUs = screen === "stopped" ? sinceUs : 0;
	const positionUs = player.positionUs + playedUs;
	const stalledUs = player.stalledUs + waitedUs;
	const finishedStallsUs = player.stallHistory.reduce((sum, { durationUs }) => sum + durationUs, 0);
	const stalls: TimelineInput["stalls"] = [
		...player.stallHistory,
		...(stalledUs > finishedStallsUs ? [{ positionUs, durationUs: stalledUs - finishedStallsUs }] : []),
	];
	const playheadUs = positionUs + stalledUs;
	const showsCrash = (screen === "playing" || screen === "stopped") && cities.some(({ isDown }) => isDown);
	return {
		screen,
		positionUs,
		bufferedUs: player.bufferedUs - playedUs,
		stalledUs,
		playheadUs,
		crashUs: showsCrash ? locateCrash(view, playheadUs) : null,
		parts: mergeAdjacent(buildTimelineParts(player, { plan, positionUs, stalls })),
		cities,
	};
}

/** The playhead moves with simulation time, because the timeline includes stalls. */
function locateCrash(view: ProjectionSnapshot | undefined, playheadUs: number): number | null {
	const crash = view?.faults.findLast(({ kind }) => kind === "nodeCrashed");
	return view === undefined || crash === undefined ? null : playheadUs - (view.virtualUs - crash.atUs);
}

/** The cities that have edge servers. */
function listCities(plan: Plan, view: ProjectionSnapshot | undefined): readonly FilmCity[] {
	const edges = plan.nodes.flatMap(({ services }, node) =>
		services.some(({ service }) => service === "edge") ? [node] : [],
	);
	const names = [...new Set(edges.map((node) => cityName(plan, plan.nodes[node]?.name ?? "")))];
	const isDown = (node: number): boolean =>
		view !== undefined && view.virtualUs > 0 && view.nodes[node]?.status === "down";
	return names.map((name) => ({
		name,
		isDown: edges.filter((node) => cityName(plan, plan.nodes[node]?.name ?? "") === name).every(isDown),
	}));
}

interface TimelineInput {
	readonly plan: Plan;
	readonly positionUs: number;
	readonly stalls: readonly { readonly positionUs: number; readonly durationUs: number }[];
}

/** Stops at the first missing segment, because later ones cannot be played yet. */
function buildTimelineParts(
	{ segments, lengthUs }: PlayerState,
	{ plan, positionUs, stalls }: TimelineInput,
): readonly FilmPart[] {
	const loadedCount = Math.max(1, ...segments.map(({ segment }) => segment + 1));
	const segmentUs = lengthUs === 0 ? 1_000_000 : lengthUs / Math.max(loadedCount, Math.round(lengthUs / 1_000_000));
	const stallsBeforeUs = (filmUs: number): number =>
		stalls.reduce((sum, stall) => sum + (stall.positionUs <= filmUs ? stall.durationUs : 0), 0);
	const parts: FilmPart[] = [];
	for (const [index, { segment, from }] of segments.entries()) {
		if (segment !== index) break;
		const fromUs = segment * segmentUs;
		const toUs = (segment + 1) * segmentUs;
		const city = cityName(plan, from);
		const cutUs = Math.min(toUs, Math.max(fromUs, positionUs));
		if (cutUs > fromUs)
			parts.push({
				fromUs: fromUs + stallsBeforeUs(fromUs),
				toUs: cutUs + stallsBeforeUs(fromUs),
				city,
				isPlayed: true,
			});
		if (toUs > cutUs)
			parts.push({ fromUs: cutUs + stallsBeforeUs(cutUs), toUs: toUs + stallsBeforeUs(cutUs), city, isPlayed: false });
	}
	for (const stall of stalls) {
		const toUs = stall.positionUs + stallsBeforeUs(stall.positionUs);
		parts.push({ fromUs: toUs - stall.durationUs, toUs, city: null, isPlayed: true });
	}
	return parts.sort((a, b) => a.fromUs - b.fromUs || a.toUs - b.toUs);
}

/** Merges adjacent parts with the same city and played state. */
function mergeAdjacent(parts: readonly FilmPart[]): readonly FilmPart[] {
	const result: FilmPart[] = [];
	for (const part of parts) {
		const last = result.at(-1);
		const canMerge =
			last !== undefined &&
			last.city === part.city &&
			last.isPlayed === part.isPlayed &&
			part.fromUs - last.toUs < 1_000;
		if (canMerge) result[result.length - 1] = { ...last, toUs: part.toUs };
		else result.push(part);
	}
	return result;
}
