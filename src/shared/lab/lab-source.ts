/** Parses the text of a lab, with the slips in its syntax and the case of its keys repaired. Pure. */
import { z } from "zod";
import type { PlainValue } from "../codec.ts";
import { type DetachedLab, detachFiles } from "../program/attached-files.ts";
import { frameKeys } from "./drawing-section.ts";
import { labSchema } from "./file-schema.ts";
import { isConfigMap } from "./settings.ts";
import { type FileSource, readSource } from "./source.ts";
import { repairLabText } from "./text-repair.ts";
import { repairKeys } from "./value-repair.ts";

function collectKeys(schema: z.core.$ZodType): readonly string[] {
	if (schema instanceof z.ZodObject)
		return Object.entries(schema.shape).flatMap(([key, inner]) => [key, ...collectKeys(inner)]);
	if (schema instanceof z.ZodOptional || schema instanceof z.ZodArray) return collectKeys(schema.unwrap());
	return schema instanceof z.ZodUnion ? schema.options.flatMap(collectKeys) : [];
}

/** Every key of the lab format. No two differ only in case. */
const labKeys: readonly string[] = [...new Set(collectKeys(labSchema))];

/** The keys of a service's `config`, of a variant's `parameters` and of a drawing's frames are not the format's. */
function withLabKeys(value: PlainValue): PlainValue {
	if (Array.isArray(value)) return value.map(withLabKeys);
	if (!isConfigMap(value)) return value;
	const hasOwnKeys = (key: string, item: PlainValue): boolean =>
		key === "config" || (["parameters", ...frameKeys].includes(key) && isConfigMap(item));
	return Object.fromEntries(
		Object.entries(repairKeys(value, labKeys)).map(([key, item]) => [
			key,
			hasOwnKeys(key, item) ? item : withLabKeys(item),
		]),
	);
}

/**
 * @param labText with or without attached program files
 * @param fileName for messages only
 * @throws QuorateError `lab-invalid` if the attached files are damaged
 */
export function readLabSource(labText: string, fileName: string): FileSource & Omit<DetachedLab, "text"> {
	const { text, files } = detachFiles(labText);
	const source = readSource(text, fileName, repairLabText);
	return { ...source, data: withLabKeys(source.data), files };
}
