/**
 * Suggests keys and values at a position in a lab's text, or in a form field. Only suggests; the compiler validates.
 * Pure.
 */

import type { Path } from "../../shared/lab/problems.ts";
import { settingHelp } from "../../shared/lab/settings.ts";
import { schemaKeysAt } from "../forms/schema-fields.ts";
import type { Catalogue, Completion, CompletionOption, Field, Outline } from "../model.ts";
import { readOutline } from "../outline.ts";
import { asMap, changeSets, rawAt } from "../raw-data.ts";
import { findCursorContext } from "./cursor-context.ts";
import { lastWordOf, settingsAt, valueOptions } from "./value-completion.ts";

function keyOptions(outline: Outline, path: Path, catalogue: Catalogue): readonly CompletionOption[] {
	const isVariantParameters = changeSets(outline.data).some(
		(owner) => [...owner.path, "parameters"].join() === path.join(),
	);
	const parameters = outline.entries
		.filter(({ kind }) => isVariantParameters && kind === "parameter")
		.map(({ label }) => ({ key: label, help: "" }));
	const present = asMap(rawAt(outline.data, path));
	const settings = settingsAt(outline, path, catalogue).map((setting) => ({
		key: setting.key,
		help: settingHelp(setting),
	}));
	return [...settings, ...schemaKeysAt(outline.data, path), ...parameters]
		.filter(({ key }) => !Object.hasOwn(present, key))
		.map(({ key, help }) => ({ label: key, insert: `${key}: `, help, kind: "key" }));
}

/**
 * @param lastOutline supplies the names while an error elsewhere makes the text unreadable
 * @returns undefined if nothing fits what has been typed
 */
export function completeAt(
	text: string,
	offset: number,
	catalogue: Catalogue,
	lastOutline?: Outline,
): Completion | undefined {
	const context = findCursorContext(text, offset);
	const outline = context && (readOutline(context.repairedText) ?? lastOutline);
	if (context === undefined || outline === undefined) return undefined;
	const { path, typed, mayBeKey, mayBeValue, needsQuotes, isBeforeColon } = context;
	const word = lastWordOf(typed);
	const keys = mayBeKey && word === typed ? keyOptions(outline, path, catalogue) : [];
	const values = mayBeValue ? valueOptions(outline, path, typed, catalogue) : [];
	const isWhole = word === typed && needsQuotes !== "never";
	const quoted = ({ insert }: CompletionOption): boolean =>
		isWhole && (insert.startsWith("@") || (needsQuotes === "inFlow" && insert.includes("{")));
	const options = [
		...keys.map((option) => (isBeforeColon ? { ...option, insert: option.label } : option)),
		...values.map((option) => (quoted(option) ? { ...option, insert: `"${option.insert}"` } : option)),
	].filter(({ label }) => label.toLowerCase().startsWith(word.toLowerCase()));
	return options.length === 0 ? undefined : { from: offset - word.length, to: offset, options };
}

/** Whole inputs that continue `input`. */
export function completeField(
	outline: Outline,
	{ path }: Pick<Field, "path">,
	input: string,
	catalogue: Catalogue,
): readonly string[] {
	const word = lastWordOf(input);
	return valueOptions(outline, path, input, catalogue)
		.filter(({ label }) => label.startsWith(word) && label !== word)
		.map(({ insert }) => input.slice(0, input.length - word.length) + insert);
}
