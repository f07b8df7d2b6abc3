/** Names of the services, messages, timers and spans of both variants. */
import type { MessageShapes } from "../../shared/plan/body-shape.ts";
import type { PartInput, WorkName } from "./works.ts";

export const boxService = "coupling-box";
export const leadService = "coupling-lead";
export const workerService = "coupling-worker";

export const messages = {
	/** Lead to worker, a call: compute this part. */
	part: "coupling.part",
	/** Lead to worker: make this number of increments. */
	count: "coupling.count",
	/** Worker to lead, a call: one increment. */
	add: "coupling.add",
} as const;

export const timers = { retry: "coupling.again" } as const;
/** One span for each computation. */
export const spans: { readonly [work in WorkName]: string } = {
	counter: "coupling.counter",
	sum: "coupling.sum",
	matrix: "coupling.matrix",
};

/** `workUs`: CPU time of the part. `round`: number of starts; in one round, each worker computes a part only once. */
export type PartBody = {
	readonly round: number;
	readonly part: number;
	readonly input: PartInput;
	readonly workUs: number;
};
/** Rows of numbers. */
export const workBodies: MessageShapes = {
	[messages.part]: { body: { within: { input: { within: { rows: { each: "row" }, by: { each: "row" } } } } } },
};
export type PartReply = { readonly share: number };
export type CountBody = { readonly increments: number; readonly round: number };
/** `step` identifies the increment, so that a repeated request counts once. */
export type AddBody = { readonly step: number; readonly round: number };
