/** Messages are sent as positional lists, so each service's definition must name every part of every message. */

import { expect, test } from "vitest";
import { messageShapes } from "../../../src/contract/views.ts";
import { messageShapesOf } from "../../../src/engine/services/message-shapes.ts";
import { acceptedShape, encodeAccepted } from "../../../src/os/commit/acceptor.ts";
import { electionBodies } from "../../../src/os/elections/elections.ts";
import { bodyOfWrite, writeShape } from "../../../src/os/logical-clocks/stamp.ts";
import { encodeUpdates, updatesShape } from "../../../src/os/membership/updates.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import { decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import { type BodyShape, labelBody } from "../../../src/shared/plan/body-shape.ts";
import { labIds, labPlan, reducedParameters, runPlan, variantsOf } from "../../support/runs/lab-run.ts";

/** The programs of `misbehaving` hang or run out of memory. */
const safeLabs = labIds.filter((id) => id !== "misbehaving");
const untilUs = 5_000_000;
/** Five overloaded servers send the same kinds of message as fifty. */
const parametersByLab: typeof reducedParameters = {
	...reducedParameters,
	"fifty-servers": { servers: "5", ratePerSecond: "1000" },
};

const isList = (value: PlainValue): value is readonly PlainValue[] => Array.isArray(value);

/** @param hasNamedParent whether an enclosing value has a name */
function isNamed(value: PlainValue, shape: BodyShape | undefined, hasNamedParent: boolean): boolean {
	if (value === null || value instanceof Uint8Array) return true;
	if (typeof shape === "object" && "words" in shape) return typeof value === "number" && value < shape.words.length;
	if (typeof shape === "object" && "each" in shape)
		return isList(value) && value.every((item) => isNamed(item, shape.each, true));
	// A setting can replace a tuple with an object, whose fields have names of their own.
	const isObject = typeof value === "object" && !isList(value);
	if (typeof shape === "object" && "parts" in shape && !isObject) {
		return (
			isList(value) &&
			value.length === shape.parts.length &&
			value.every((item, index) => isNamed(item, shape.parts[index], true))
		);
	}
	const hasName = hasNamedParent || typeof shape === "string";
	if (typeof value !== "object") return hasName;
	// A nested list is an unnamed part.
	if (isList(value)) return hasName && value.every((item) => !isList(item) && isNamed(item, undefined, true));
	const fieldShapes = typeof shape === "object" && "within" in shape ? shape.within : {};
	// Client values are opaque to the store, so their content needs no names.
	return Object.entries(value).every(
		([field, item]) => (field === "value" && "key" in value) || isNamed(item, fieldShapes[field], true),
	);
}

test("every part of every message of every lab, and of its variants, has a name", () => {
	const unnamed = new Map<string, string>();
	for (const lab of safeLabs) {
		for (const variant of [undefined, ...variantsOf(lab).map(({ id }) => id)]) {
			const plan = labPlan(lab, {
				parameters: parametersByLab[lab] ?? {},
				...(variant === undefined ? {} : { variant }),
			});
			const shapes = messageShapesOf(serviceTables, plan);
			const onEvent = (words: Int32Array, start: number): void => {
				const event = decodeRecord(words, start);
				if (typeof event === "string") throw new Error(event);
				const name = plan.names[event.fields.name as number] ?? "";
				const isAnswer = event.fields.inReplyTo !== 0;
				const body = decodeOrNull(event.body);
				const shape = isAnswer ? shapes[name]?.answer : shapes[name]?.body;
				if (!isNamed(body, shape, false))
					unnamed.set(`${name}${isAnswer ? ", answered" : ""}`, JSON.stringify(body).slice(0, 100));
			};
			runPlan(plan, 1, {
				untilUs: Math.min(plan.untilUs, untilUs),
				observers: [{ kindIds: new Set([kindId("messageSent")]), onEvent }],
			});
		}
	}
	expect([...unnamed]).toEqual([]);
});

test("names are in the order in which the code writes the parts", () => {
	const update = { member: 3, state: "suspected", life: 5, incarnation: 7 } as const;
	expect(labelBody(encodeUpdates([update]), { name: "updates", ...updatesShape })).toEqual({ updates: [update] });
	const accepted = encodeAccepted([{ participant: 2, ballot: 9, value: "prepared" }]);
	expect(labelBody(accepted, { name: "accepted", ...acceptedShape })).toEqual({
		accepted: [{ participant: 2, ballot: 9, isPrepared: true }],
	});
	const write = {
		writer: 1,
		sequence: 2,
		text: "x",
		stamp: [7, 8, 1] as const,
		wallUs: 3,
		lamport: 4,
		hybrid: { physicalUs: 5, count: 6 },
		vector: [9, 9],
	};
	expect(labelBody(bodyOfWrite(write), writeShape)).toEqual({
		write: { writer: 1, sequence: 2, wallUs: 3, lamport: 4, hybridUs: 5, hybridCount: 6 },
		stamp: { high: 7, low: 8, writer: 1 },
		vector: [9, 9],
		text: "x",
	});
	expect(labelBody([4, 77, 2], electionBodies["election.election"]?.body)).toEqual({ round: 4, identity: 77, hops: 2 });
});

test("services describe only existing messages, each one only once, and the window can receive all descriptions", () => {
	const optionalNames = labPlan("causal-broadcast", { freePlay: true }).names;
	const names = new Set([...[...registry.values()].flatMap((service) => service.names), ...optionalNames]);
	const described = [...registry.values()].flatMap(({ bodies = {} }) => Object.keys(bodies));
	expect(described.filter((message) => !names.has(message))).toEqual([]);
	expect(described.length).toBe(new Set(described).size);
	for (const { bodies = {} } of registry.values()) expect(messageShapes.parse(bodies)).toEqual(bodies);
});

test("data that does not match the shape is returned unchanged", () => {
	expect(labelBody([1, 2], { parts: ["a", "b", "c"] })).toEqual([1, 2]);
	expect(labelBody("text", { parts: ["a"] })).toBe("text");
	expect(labelBody({ rows: 3 }, { within: { rows: { each: "row" } } })).toEqual({ rows: 3 });
	expect(labelBody(null, "key")).toBeNull();
	expect(labelBody(7, { name: "state", words: ["up"] })).toEqual({ state: 7 });
});
