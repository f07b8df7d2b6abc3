/** Finds the attachments that a lab's lines can take, before the lab is compiled. Pure. */
import type { PlainValue } from "../codec.ts";
import { findAskedFile } from "../command/written-line.ts";
import { asMap } from "../encoding/plain-value.ts";
import { attachmentPathOf } from "../program/source-path.ts";
import { readLabSource } from "./lab-source.ts";
import { expandParameters } from "./program-references.ts";
import { readHead } from "./sections.ts";

/** False for most labs, which saves parsing them. */
export const mayHaveAttachments = (labText: string): boolean =>
	/\bwith\s+file\b/.test(labText) || (/\bunix\b/i.test(labText) && /\bsave\b/.test(labText));

function textsOf(value: PlainValue): readonly string[] {
	if (typeof value === "string") return [value];
	return (Array.isArray(value) ? value : Object.values(asMap(value))).flatMap(textsOf);
}

/** Their paths among the lab's files, for any values of its parameters. Ignores the lab's errors. */
export function findAttachmentPaths(labText: string): readonly string[] {
	if (!mayHaveAttachments(labText)) return [];
	const source = readLabSource(labText, "");
	const parameters = readHead(source).parameters.entries.map(({ value }) => value);
	const lines = textsOf(source.data).filter((text) => /\bask\b/i.test(text));
	const names = lines
		.flatMap((line) => expandParameters(line, parameters))
		.flatMap((line) => findAskedFile(line) ?? []);
	return [...new Set(names.map(attachmentPathOf))];
}
