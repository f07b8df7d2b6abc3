/** Tells users which of their files go with a session that they pass on. Pure. */

import { joinWithAnd } from "../command/wording.ts";
import { list, text } from "../encoding/schema.ts";
import type { ExportChoice } from "./export-formats.ts";

export const attachmentNamesMax = 1_000;
export const attachmentNameCharsMax = 200;
export const attachmentNames = list(text(attachmentNameCharsMax), attachmentNamesMax);

/** `quorate info` lists them all. */
const namesShownMax = 20;

/** @param subject such as "The replay"; @returns a sentence, or null without names */
export function describeAttachments(subject: string, names: readonly string[]): string | null {
	if (names.length === 0) return null;
	const [noun, pronoun] = names.length === 1 ? ["file", "it"] : ["files", "them"];
	const others = names.length > namesShownMax ? [`${names.length - namesShownMax} more`] : [];
	const listed = joinWithAnd([...names.slice(0, namesShownMax), ...others]);
	return `${subject} contains your ${noun} ${listed}, even if you have removed ${pronoun} in the terminal.`;
}

/** Whether an export has the run's attachments, or the messages with their blocks. */
export const carriesAttachments = (format: ExportChoice): boolean =>
	!["html", "svg-topology", "svg-timeline", "shiviz"].includes(format);
