/**
 * The lab format as JSON Schema for editors, generated from the compiler's zod schemas and the services' settings.
 * Published as resources/lab.schema.json by scripts/write-lab-schema.ts. Pure.
 */
import { z } from "zod";
import { labSchema } from "./file-schema.ts";
import type { ServiceInfo } from "./services.ts";
import { configJsonSchema, settingDefinitions } from "./settings-json-schema.ts";

/** Matches a parameter reference, whose type an editor cannot check. */
const reference = { type: "string", pattern: "\\$\\{[A-Za-z][A-Za-z0-9_-]*\\}" };

type JsonSchema = { [key: string]: unknown };

function acceptsReference(schema: JsonSchema): boolean {
	if (schema.const !== undefined) return false;
	return (
		schema.type === "number" ||
		schema.type === "integer" ||
		schema.type === "boolean" ||
		(schema.type === "string" && schema.pattern !== undefined)
	);
}

/**
 * Also allows a parameter reference for a number, boolean or patterned string. The description stays on the outer
 * schema.
 */
function allowReference(schema: JsonSchema): void {
	if (!acceptsReference(schema)) return;
	const { description, ...inner } = schema;
	for (const key of Object.keys(schema)) delete schema[key];
	if (description !== undefined) schema.description = description;
	schema.anyOf = [inner, reference];
}

/** An entry of `services`, in a node or a variant. */
function isServiceEntry({ properties }: JsonSchema): boolean {
	return typeof properties === "object" && properties !== null && "service" in properties && "config" in properties;
}

/** One alternative for each service, and one that leaves the `config` of any other service open. */
function configAlternatives(names: readonly string[]): readonly JsonSchema[] {
	const alternative = (properties: JsonSchema): JsonSchema => ({ type: "object", properties });
	return [
		...names.map((name) => alternative({ service: { const: name }, config: { $ref: `#/definitions/config-${name}` } })),
		alternative({ service: { type: "string", pattern: `^(?!(${names.join("|")})$)` } }),
	];
}

/**
 * @param services those that declare settings get a schema for their `config`
 * @returns deterministic plain JSON
 */
export function labJsonSchema(services: Iterable<Pick<ServiceInfo, "name" | "settings">> = []): JsonSchema {
	const configs = [...services].flatMap(({ name, settings }) =>
		settings === undefined ? [] : [[name, configJsonSchema(settings)] as const],
	);
	const override = (inner: JsonSchema): void => {
		allowReference(inner);
		if (isServiceEntry(inner)) inner.allOf = [{ $ref: "#/definitions/service" }];
	};
	const schema: JsonSchema = z.toJSONSchema(labSchema, {
		io: "input",
		target: "draft-7",
		override: ({ jsonSchema }) => override(jsonSchema as JsonSchema),
	});
	const definitions = {
		...(schema.definitions as JsonSchema),
		...settingDefinitions,
		service: { anyOf: configAlternatives(configs.map(([name]) => name)) },
		...Object.fromEntries(configs.map(([name, config]) => [`config-${name}`, config])),
	};
	return { ...schema, definitions, title: "Quorate lab" };
}
