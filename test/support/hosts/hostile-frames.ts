/**
 * Fuzz input for the lab service, generated from the contract's schemas: valid but meaningless requests, requests with
 * one corrupted field, and random bytes.
 */
import * as fc from "fast-check";
import type { z } from "zod";
import { type CallName, callNames, calls } from "../../../src/contract/calls.ts";
import { encode, type PlainValue } from "../../../src/shared/codec.ts";

/** Candidate strings: existing and unknown IDs and names, commands, filters and edge cases. */
const texts = [
	...[
		"r1",
		"r999",
		"j1",
		"j999",
		"u1",
		"u999",
		"o1",
		"o999",
		"a".repeat(16),
		"a".repeat(24),
		"victim",
		"nobody",
		"ping",
		"no-such-lab",
	],
	...[
		"crash server-1",
		"crash web-*",
		"2s resume client",
		"cut a b",
		"node=server-1 kind=message",
		"text~/(((/",
		"../../etc/passwd",
		"con",
		"",
		"\0",
	],
	...["image/png", "light", "server-1", "3", "250ms", "\u202e", "x".repeat(3_000)],
	...["0".repeat(64), "0".repeat(32), "0123456789ab", "victim.0123456789ab", "lock.js", "x", "2027-01-15T23:59+01:00"],
];
const numbers = [
	0,
	1,
	2,
	7,
	100,
	1_000,
	60_000,
	1_000_000,
	4_095,
	-1,
	-1_000_000,
	0.01,
	0.5,
	1e9,
	Number.MAX_SAFE_INTEGER,
];

/** The part of Zod's internal schema definition that the generator needs. */
interface Definition {
	readonly type: string;
	readonly innerType?: z.ZodType;
	readonly element?: z.ZodType;
	readonly options?: readonly z.ZodType[];
	readonly shape?: { readonly [field: string]: z.ZodType };
	readonly values?: readonly PlainValue[];
	readonly entries?: { readonly [name: string]: string };
	readonly valueType?: z.ZodType;
}

const definitionOf = (schema: z.ZodType): Definition =>
	(schema as unknown as { readonly _zod: { readonly def: Definition } })._zod.def;

function fromPool(schema: z.ZodType, pool: readonly PlainValue[]): fc.Arbitrary<PlainValue> {
	const accepted = pool.filter((value) => schema.safeParse(value).success);
	if (accepted.length === 0)
		throw new Error(`no value in the pool matches this schema; add one: ${JSON.stringify(schema.toJSONSchema())}`);
	return fc.constantFrom(...accepted);
}

/** Generates values that the schema accepts. */
function validValues(schema: z.ZodType): fc.Arbitrary<PlainValue> {
	const { type, innerType, element, options, shape, values, entries, valueType } = definitionOf(schema);
	switch (type) {
		case "string":
			return fromPool(schema, texts);
		case "number":
			return fromPool(schema, numbers);
		case "boolean":
			return fc.boolean();
		case "literal":
			return fc.constantFrom(...(values ?? []));
		case "enum":
			return fc.constantFrom(...Object.values(entries ?? {}));
		case "custom":
			return fc.uint8Array({ maxLength: 64 });
		case "nullable":
			return fc.oneof(fc.constant(null), validValues(innerType as z.ZodType));
		case "optional":
			return fc.option(validValues(innerType as z.ZodType), { nil: undefined as unknown as null });
		case "union":
			return fc.oneof(...(options ?? []).map(validValues));
		case "array":
			return fc.array(validValues(element as z.ZodType), { maxLength: 3 });
		case "record":
			return fc.dictionary(fc.constantFrom("visitors", "servers", "__proto__"), validValues(valueType as z.ZodType), {
				maxKeys: 2,
			});
		case "object":
			return fc.record(
				Object.fromEntries(Object.entries(shape ?? {}).map(([field, inner]) => [field, validValues(inner)])),
			);
		default:
			throw new Error(`unsupported schema type: ${type}`);
	}
}

const junk: fc.Arbitrary<PlainValue> = fc.oneof(
	fc.constantFrom<PlainValue>(
		null,
		true,
		-1,
		Number.NaN,
		Number.POSITIVE_INFINITY,
		"",
		"\0",
		"../..",
		[],
		{},
		"x".repeat(100_000),
	),
	fc.string({ maxLength: 20 }),
	fc.double(),
	fc.uint8Array({ maxLength: 8 }),
	fc.array(fc.constantFrom<PlainValue>(0, "a", null), { maxLength: 50 }),
	fc.constant(JSON.parse('{"__proto__":{"kind":"call"},"constructor":1}') as PlainValue),
);

/** Changes, removes or adds one field. */
const corrupted = (request: fc.Arbitrary<PlainValue>): fc.Arbitrary<PlainValue> =>
	fc
		.tuple(request, junk, fc.nat(), fc.constantFrom("changed", "gone", "added"))
		.map(([valid, junkValue, position, mutation]) => {
			const fields = Object.entries(valid as { readonly [field: string]: PlainValue });
			const [field = "", value = null] = fields[position % Math.max(1, fields.length)] ?? [];
			if (mutation === "added" || fields.length === 0)
				return { ...(valid as object), unexpected: junkValue } as PlainValue;
			const otherFields = fields.filter(([name]) => name !== field);
			// Junk that equals the original value would corrupt nothing, so the field is removed instead.
			return Object.fromEntries(
				mutation === "gone" || junkValue === value ? otherFields : [...otherFields, [field, junkValue]],
			) as PlainValue;
		});

/** Calls that start runs or benchmarks are too slow to make thousands of times, so they are only sent corrupted. */
const expensiveCalls: ReadonlySet<CallName> = new Set([
	"runs.start",
	"runs.rerun",
	"runs.whatIf",
	"runs.continue",
	"runs.fork",
	"jobs.coupling",
	"assignments.make",
	"assignments.correct",
	"teaching.copyCourse",
	"sweeps.start",
	"searches.start",
	"tests.start",
]);

export interface HostileFrame {
	readonly bytes: Uint8Array;
	/** The call's name and ID; null for noise. */
	readonly call: { readonly name: string; readonly id: number } | null;
}

interface Call {
	readonly name: string;
	readonly request: PlainValue;
}

const randomCall: fc.Arbitrary<Call> = fc.constantFrom(...callNames).chain((name) => {
	const valid = validValues(calls[name].request);
	const requests = expensiveCalls.has(name)
		? corrupted(valid)
		: fc.oneof({ arbitrary: valid, weight: 2 }, { arbitrary: corrupted(valid), weight: 1 });
	return requests.map((request) => ({ name, request }));
});

const encodeCall = ({ name, request }: Call, id: number): Uint8Array =>
	encode({ kind: "call", id, call: name, request });
/** First call ID. It is large so that IDs decoded from noise do not collide with it. */
const firstId = 1_000_000_000;

const noise: fc.Arbitrary<Uint8Array> = fc.oneof(
	fc.uint8Array({ maxLength: 64 }),
	junk.map(encode),
	fc.tuple(randomCall, fc.nat(), fc.integer({ min: 0, max: 255 })).map(([call, position, byte]) => {
		const flipped = encodeCall(call, 1).slice();
		flipped[position % flipped.length] = byte;
		return flipped;
	}),
	fc.tuple(randomCall, fc.nat()).map(([call, position]) => {
		const valid = encodeCall(call, 1);
		return valid.slice(0, position % valid.length);
	}),
);

/** Deterministic for a seed. Every call has a unique ID. */
export async function hostileFrames({
	seed,
	count,
}: {
	readonly seed: number;
	readonly count: number;
}): Promise<readonly HostileFrame[]> {
	const samples = await fc.sample(fc.oneof({ arbitrary: randomCall, weight: 4 }, { arbitrary: noise, weight: 1 }), {
		seed,
		numRuns: count,
	});
	return samples.map((frame, index) => {
		const id = firstId + index;
		return frame instanceof Uint8Array
			? { bytes: frame, call: null }
			: { bytes: encodeCall(frame, id), call: { name: frame.name, id } };
	});
}
