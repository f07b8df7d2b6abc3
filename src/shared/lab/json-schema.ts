/**
 * The lab format as JSON Schema for editors, generated from the compiler's zod schemas. Published as resources/lab.schema.json by
 * scripts/write-lab-schema.ts. Pure.
 */
import { z } from "zod";
import { labSchema } from "./schema.ts";

/** Matches a parameter reference, whose type an editor cannot check. */
const reference = { type: "string", pattern: "\\$\\{[A-Za-z][A-Za-z0-9_-]*\\}" };

type JsonSchema = { [key: string]: unknown };

function acceptsReference(schema: JsonSchema): boolean {
	if (schema.const !== undefined) return false;
	return schema.type === "number" || schema.type === "integer" || schema.type === "boolean" || (schema.type === "string" && schema.pattern !== undefined);
}

/** Also allows a parameter reference for a number, boolean or patterned string. The description stays on the outer schema. */
function allowReference(schema: JsonSchema): void {
	if (!acceptsReference(schema)) return;
	const { description, ...inner } = schema;
	for (const key of Object.keys(schema)) delete schema[key];
	if (description !== undefined) schema.description = description;
	schema.anyOf = [inner, reference];
}

/** @returns deterministic plain JSON */
export function labJsonSchema(): JsonSchema {
	const schema = z.toJSONSchema(labSchema, { io: "input", target: "draft-7", override: ({ jsonSchema }) => allowReference(jsonSchema as JsonSchema) });
	return { ...schema, title: "Quorate lab" };
}
