/** Pieces that the storytellers of several services share. Pure. */
import { asMap, type PlainMap, type PlainValue } from "../../shared/encoding/plain-value.ts";
import type { TimeRange } from "../../shared/story/story-log.ts";
import type { ClusterState, Scene } from "../../shared/story/storyteller.ts";
import { usPerSecond } from "../../shared/units.ts";
import { configOf } from "./work.ts";

export const secondsBefore = (toUs: number, seconds: number): TimeRange => ({
	fromUs: toUs - seconds * usPerSecond,
	toUs,
});

/** Has no fields if the node is down. */
export const inspected = (state: ClusterState, node: string, service: string): PlainMap =>
	asMap(state.get(node)?.[service]);

export const listIn = (value: PlainValue | undefined): readonly PlainValue[] => (Array.isArray(value) ? value : []);

export function settingsOf<Config>(
	scene: Scene,
	{ node, service }: { readonly node: string; readonly service: string },
	read: (given: PlainValue) => Config,
): Config {
	return configOf(scene, { node: scene.plan.nodes.findIndex(({ name }) => name === node), service }, read);
}

/** The fault that keeps `to` from answering `from`, as a clause: "node-2 is down". */
export function silenceClause(
	{ log }: Scene,
	{ from, to }: { readonly from: string; readonly to: string },
	atUs: number,
): string | null {
	const stop = log.stopOf(to, atUs);
	if (stop !== null) return `${to} is ${stop}`;
	if (log.obstacleOf({ from, to }, atUs) !== null) return `${from} cannot reach ${to}`;
	return log.obstacleOf({ from: to, to: from }, atUs) === null ? null : `${to} cannot reach ${from}`;
}
