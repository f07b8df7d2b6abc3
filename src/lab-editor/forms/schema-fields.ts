/** Derives the keys, types and help texts of the lab format from its zod schemas, for forms and completion. Pure. */
import { z } from "zod";
import type { PlainValue } from "../../shared/codec.ts";
import { labSchema } from "../../shared/lab/file-schema.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { defaultTexts } from "../../shared/lab/schema.ts";
import type { FieldType } from "../model.ts";
import { asMap, rawAt } from "../raw-data.ts";

export interface SchemaKey {
	readonly key: string;
	readonly help: string;
	readonly defaultText: string | undefined;
	readonly isRequired: boolean;
	readonly type: FieldType;
	/** `map` has fixed keys; `list` usually has a line per item. */
	readonly form: "value" | "map" | "list";
}

const unwrap = (schema: z.ZodType): z.ZodType =>
	schema instanceof z.ZodOptional ? (schema.unwrap() as z.ZodType) : schema;

/** The keys of a map. A parameter's keys depend on its `type`. */
function shapeOf(schema: z.ZodType | undefined, value: PlainValue | undefined): { readonly [key: string]: z.ZodType } {
	if (schema instanceof z.ZodObject) return schema.shape;
	if (!(schema instanceof z.ZodUnion)) return {};
	const shapes = schema.options.map((option) => shapeOf(option as z.ZodType, value));
	if (!(schema instanceof z.ZodDiscriminatedUnion)) return Object.assign({}, ...shapes);
	const types = shapes.map(({ type }) => String((type as z.ZodLiteral).value));
	return { ...(shapes[types.indexOf(asMap(value).type as string)] ?? shapes[0]), type: z.enum(types) };
}

function typeOf(schema: z.ZodType): FieldType {
	// Quantities are transformed strings, which differ only in what they accept.
	const accepts = (value: PlainValue): boolean => schema.safeParse(value).success;
	if (schema instanceof z.ZodEnum) return { kind: "choice", choices: schema.options.map(String) };
	if (schema instanceof z.ZodBoolean) return { kind: "boolean" };
	if (schema instanceof z.ZodNumber)
		return {
			kind: schema.isInt ? "integer" : "number",
			from: schema.minValue ?? -Number.MAX_SAFE_INTEGER,
			to: schema.maxValue ?? Number.MAX_SAFE_INTEGER,
		};
	if (accepts(0.5))
		return {
			kind: "number",
			from: accepts(-1) ? -Number.MAX_SAFE_INTEGER : 0,
			to: accepts(2) ? Number.MAX_SAFE_INTEGER : 1,
		};
	if (accepts("1s") && !accepts("word"))
		return { kind: "duration", from: ["-365d", "0us", "1us"].find(accepts) ?? "1ms" };
	return { kind: schema instanceof z.ZodString || schema instanceof z.ZodPipe ? "text" : "yaml" };
}

function schemaAt(data: PlainValue, path: Path): z.ZodType | undefined {
	let schema: z.ZodType | undefined = labSchema;
	for (const [depth, segment] of path.entries()) {
		const shape = shapeOf(schema, rawAt(data, path.slice(0, depth)));
		const child: unknown =
			typeof segment === "number" ? schema instanceof z.ZodArray && schema.element : shape[segment];
		schema = child instanceof z.ZodType ? unwrap(child) : undefined;
	}
	return schema;
}

/** The keys that the format allows in the map at `path`, in the documented order. */
export function schemaKeysAt(data: PlainValue, path: Path): readonly SchemaKey[] {
	return Object.entries(shapeOf(schemaAt(data, path), rawAt(data, path))).map(([key, declared]) => {
		const schema = unwrap(declared);
		const form = schema instanceof z.ZodObject ? "map" : schema instanceof z.ZodArray ? "list" : "value";
		return {
			key,
			help: declared.description ?? schema.description ?? "",
			defaultText: defaultTexts.get(declared)?.text,
			isRequired: schema === declared,
			type: typeOf(schema),
			form,
		};
	});
}
