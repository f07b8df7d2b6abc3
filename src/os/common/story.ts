/** Pieces that the storytellers of several services share. Pure. */

import { joinWithAnd } from "../../shared/command/wording.ts";
import { asMap, type PlainMap, type PlainValue } from "../../shared/encoding/plain-value.ts";
import { matchesSchema, type Schema, type SchemaType } from "../../shared/encoding/value-schema.ts";
import type { ValidatedFactName } from "../../shared/fact.ts";
import type { LoggedFact, LoggedMessage, StoryLog, TimeRange } from "../../shared/story/story-log.ts";
import type { ClusterState, NodeReason, Scene, Tale } from "../../shared/story/storyteller.ts";
import { usPerSecond } from "../../shared/units.ts";
import { configOf } from "./work.ts";

export const secondsBefore = (toUs: number, seconds: number): TimeRange => ({
	fromUs: toUs - seconds * usPerSecond,
	toUs,
});

/**
 * The fields of a service's `inspect()` that a schema names. It has none if the node is down or the schema does not fit
 * yet, as while a node reads its disk.
 */
export function inspected<Declared extends Schema>(
	state: ClusterState,
	{ node, service }: { readonly node: string; readonly service: string },
	schema: Declared,
): Partial<SchemaType<Declared>> {
	const inspection = state.get(node)?.[service];
	return matchesSchema(schema, inspection) ? inspection : {};
}

export const listIn = (value: PlainValue | undefined): readonly PlainValue[] => (Array.isArray(value) ? value : []);

export function settingsOf<Config>(
	scene: Pick<Scene, "plan">,
	{ node, service }: { readonly node: string; readonly service: string },
	read: (given: PlainValue) => Config,
): Config {
	return configOf(scene, { node: scene.plan.nodes.findIndex(({ name }) => name === node), service }, read);
}

export type Faults = Pick<StoryLog, "stopOf" | "obstacleOf">;

/** The fault that keeps `to` from answering `from`, as a clause: "node-2 is down". */
export function silenceClause(
	{ log }: { readonly log: Faults },
	{ from, to }: { readonly from: string; readonly to: string },
	atUs: number,
): string | null {
	const stop = log.stopOf(to, atUs);
	if (stop !== null) return `${to} is ${stop}`;
	if (log.obstacleOf({ from, to }, atUs) !== null) return `${from} cannot reach ${to}`;
	return log.obstacleOf({ from: to, to: from }, atUs) === null ? null : `${to} cannot reach ${from}`;
}

/** @param lengthUs default: from the start of the run */
export const upTo = (toUs: number, lengthUs = toUs): TimeRange => ({ fromUs: toUs - lengthUs, toUs });

export const fieldsOf = (message: LoggedMessage | null): PlainMap => asMap(message?.body());

export const reasonAt = (node: string, code: string, headline: string, detail: string): NodeReason => ({
	code,
	node,
	headline,
	detail,
});

/** The fact that violated the check, if it has this name. */
export function evidenceFact<Value extends PlainValue>(
	{ log, check }: Scene,
	name: ValidatedFactName<Value>,
): LoggedFact<Value> | undefined {
	return log.facts(upTo(check?.evidence?.atUs ?? 0, 0), name).find(({ index }) => index === check?.evidence?.index);
}

/** Follows the names of nodes that cannot answer: "which are down". */
export function whichClause({ log }: Scene, nodes: readonly string[], atUs: number): string {
	const [stop, ...others] = new Set(nodes.map((node) => log.stopOf(node, atUs)));
	return `which ${nodes.length === 1 ? "is" : "are"} ${stop && others.length === 0 ? stop : "out of reach"}`;
}

export const hasArrived = (message: LoggedMessage | null, byUs: number): boolean =>
	message?.fate === "delivered" && message.endUs !== null && message.endUs <= byUs;

const namedServersMax = 3;

/** "web-1 and web-2", or "5 servers". */
export const serversText = (names: readonly string[]): string =>
	names.length > namedServersMax ? `${names.length} servers` : joinWithAnd(names);

/** Whether these nodes and the links between them have the same faults at both ends of the range. */
export function haveSameFaults({ log }: Scene, nodes: readonly string[], { fromUs, toUs }: TimeRange): boolean {
	const faultsAt = (atUs: number): string =>
		nodes.map((from) => [log.stopOf(from, atUs), ...nodes.map((to) => log.obstacleOf({ from, to }, atUs))]).join();
	return faultsAt(fromUs) === faultsAt(toUs);
}

/** @param task what only this node does: "starts transactions" */
export function tellStoppedServer(
	{ log, stuckUs }: Scene,
	{ code, node, task }: { readonly code: string; readonly node: string; readonly task: string },
): Tale | null {
	const stop = log.stopOf(node, stuckUs);
	if (stop === null) return null;
	return { reasons: [{ code, node, headline: `Only ${node} ${task},`, detail: `and it is ${stop}.` }], path: [] };
}
