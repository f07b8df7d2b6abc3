/** A change that a program makes to the files, as the model repeats it. Pure. */
import type { FactValue } from "../../../shared/fact.ts";
import { joinBytes } from "../../common/utf8.ts";
import type { changeBegun } from "../fact-names.ts";

export type FileChange = FactValue<typeof changeBegun>;

export type Files = ReadonlyMap<string, Uint8Array>;

export function applyChange(before: Files, change: FileChange): Files {
	const files = new Map(before);
	const old = files.get(change.path);
	switch (change.kind) {
		case "write":
			return files.set(change.path, change.content);
		case "append":
			return files.set(change.path, joinBytes([old ?? new Uint8Array(), change.content]));
		case "rename":
			files.delete(change.path);
			return old === undefined ? files : files.set(change.to, old);
		case "remove":
			files.delete(change.path);
			return files;
	}
}
