/** A change to the files, as the model repeats it. Pure. */
import type { FactValue } from "../../../shared/fact.ts";
import { joinBytes } from "../../common/utf8.ts";
import type { changeBegun } from "../fact-names.ts";

export type FileChange = FactValue<typeof changeBegun>;

export type Files = ReadonlyMap<string, Uint8Array>;

export function applyChange(files: Map<string, Uint8Array>, change: FileChange): void {
	const old = files.get(change.path);
	if (change.kind === "write") files.set(change.path, change.content);
	else if (change.kind === "append") files.set(change.path, joinBytes([old ?? new Uint8Array(), change.content]));
	else files.delete(change.path);
	if (change.kind === "rename" && old !== undefined) files.set(change.to, old);
}

export function withChanges(before: Files, changes: readonly FileChange[]): Files {
	if (changes.length === 0) return before;
	const files = new Map(before);
	for (const change of changes) applyChange(files, change);
	return files;
}
