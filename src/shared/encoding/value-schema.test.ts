import * as fc from "fast-check";
import { expect, test } from "vitest";
import { z } from "./schema.ts";
import { is, matchesSchema, type Schema } from "./value-schema.ts";

/** A schema, the equivalent zod schema as an independent oracle, and values that match both. */
interface Case {
	readonly schema: Schema;
	readonly oracle: z.ZodType;
	readonly values: fc.Arbitrary<unknown>;
}

const scalars: readonly Case[] = [
	{ schema: is.number, oracle: z.number(), values: fc.double({ noNaN: true, noDefaultInfinity: true }) },
	{ schema: is.string, oracle: z.string(), values: fc.string() },
	{ schema: is.boolean, oracle: z.boolean(), values: fc.boolean() },
	{ schema: is.literal("up", true), oracle: z.literal(["up", true]), values: fc.constantFrom("up", true) },
];

function combine(a: Case, b: Case): readonly Case[] {
	return [
		{ schema: is.nullable(a.schema), oracle: a.oracle.nullable(), values: fc.option(a.values) },
		{ schema: is.union(a.schema, b.schema), oracle: a.oracle.or(b.oracle), values: fc.oneof(a.values, b.values) },
		{ schema: is.list(a.schema), oracle: a.oracle.array(), values: fc.array(a.values, { maxLength: 3 }) },
		{
			schema: is.tuple(a.schema, b.schema),
			oracle: z.tuple([a.oracle, b.oracle]),
			values: fc.tuple(a.values, b.values),
		},
		{
			schema: is.record(a.schema),
			oracle: z.record(z.string(), a.oracle),
			values: fc.dictionary(fc.constantFrom("a", "b", "c"), a.values),
		},
		{
			schema: { a: a.schema, b: is.optional(b.schema) },
			oracle: z.object({ a: a.oracle, b: b.oracle.optional() }),
			values: fc.record({ a: a.values, b: b.values, undeclared: fc.integer() }, { requiredKeys: ["a"] }),
		},
	];
}

function cases(depth: number): fc.Arbitrary<Case> {
	if (depth === 0) return fc.constantFrom(...scalars);
	const part = fc.oneof(cases(0), cases(depth - 1));
	return fc.tuple(part, part).chain(([a, b]) => fc.constantFrom(...combine(a, b)));
}

const replacements = [null, Number.NaN, Number.POSITIVE_INFINITY, 0, "", false, [], {}, new Uint8Array(2)];

/** Every value that differs from this one in one place: a part is replaced, removed or added. */
function mutations(value: unknown): readonly unknown[] {
	if (Array.isArray(value)) {
		const changed = value.flatMap((item, index) => mutations(item).map((mutant) => value.with(index, mutant)));
		return [...replacements, value.slice(1), [...value, 0], ...changed];
	}
	if (typeof value !== "object" || value === null) return replacements;
	const changed = Object.entries(value).flatMap(([name, field]) => [
		Object.fromEntries(Object.entries(value).filter(([other]) => other !== name)),
		...mutations(field).map((mutant) => ({ ...value, [name]: mutant })),
	]);
	return [...replacements, ...changed];
}

test("a random schema accepts its values, and agrees with zod on every value that differs in one place", async () => {
	const casesWithValue = cases(3).chain((schemaCase) => fc.tuple(fc.constant(schemaCase), schemaCase.values));
	await fc.assert(
		fc.property(casesWithValue, ([{ schema, oracle }, value]) => {
			expect(matchesSchema(schema, value)).toBe(true);
			const disagreements = mutations(value).filter(
				(mutant) => matchesSchema(schema, mutant) !== oracle.safeParse(mutant).success,
			);
			expect(disagreements).toEqual([]);
		}),
		{ seed: 1, numRuns: 150 },
	);
});

test("lists, bytes and inherited properties are not taken for fields", () => {
	expect(matchesSchema({ length: is.number }, [1])).toBe(false);
	expect(matchesSchema({ a: is.optional(is.number) }, new Uint8Array(1))).toBe(false);
	expect(matchesSchema({ toString: is.optional(is.string) }, {})).toBe(true);
});
