/** The JSON Schema of a service's `config`, from the declaration of its settings. Pure. */
import { type Setting, type SettingType, settingHelp } from "./settings.ts";

type JsonSchema = { readonly [key: string]: unknown };

/** The schemas that settings refer to, by name. */
export const settingDefinitions: { readonly [name: string]: JsonSchema } = {
	// Any setting may come from a parameter or the node's number, and null restores its default.
	substituted: { anyOf: [{ type: "string", pattern: "\\$\\{[A-Za-z][A-Za-z0-9_-]*\\}|\\{n\\}" }, { type: "null" }] },
	// A bare number is microseconds.
	duration: {
		anyOf: [
			{ type: "string", pattern: "^\\d+(\\.\\d+)? ?(us|µs|ms|s|min|h|d)$" },
			{ type: "integer", minimum: 0 },
		],
	},
	percentage: { type: "string", pattern: "^\\d+(\\.\\d+)? ?%$" },
	texts: { anyOf: [{ type: "string" }, { type: "array", items: { type: "string" } }] },
	weights: {
		type: "object",
		additionalProperties: { anyOf: [{ type: "number", exclusiveMinimum: 0 }, { $ref: "#/definitions/substituted" }] },
	},
};

const refer = (name: string): JsonSchema => ({ $ref: `#/definitions/${name}` });

function alternativesOf(type: SettingType): readonly JsonSchema[] {
	switch (type.kind) {
		case "duration":
			return [refer("duration")];
		case "integer":
			return [{ type: "integer", minimum: type.from, maximum: type.to }];
		case "number":
			return [
				{ type: "number", minimum: type.from, maximum: type.to },
				...(type.to <= 1 ? [refer("percentage")] : []),
				...(type.allowsOff === true ? [{ enum: ["off", false] }] : []),
			];
		case "choice":
			return [{ enum: [...type.choices, ...type.choices.filter((choice) => /^\d+$/.test(choice)).map(Number)] }];
		case "text":
			return [{ type: "string" }];
		case "node":
			return [type.allowsMany ? refer("texts") : { type: "string" }];
		case "texts":
		case "nodes":
		case "servers":
			return [refer("texts")];
		case "weights":
		case "serverWeights":
			return [refer("weights")];
	}
}

/** No key is required, because a variant sets only some of them. */
export function configJsonSchema(settings: readonly Setting[]): JsonSchema {
	const properties = settings.map((setting) => {
		const { key, label, type, default: usual } = setting;
		const anyOf = [...alternativesOf(type), refer("substituted")];
		return [
			key,
			{ title: label, description: settingHelp(setting), ...(usual === undefined ? {} : { default: usual }), anyOf },
		];
	});
	return { type: "object", properties: Object.fromEntries(properties), additionalProperties: false };
}
