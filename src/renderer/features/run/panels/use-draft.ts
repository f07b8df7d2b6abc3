/**
 * State for text typed into a side panel. It outlives the panel, which a click in the topology replaces with the
 * inspector.
 */
import { useState } from "react";
import { useRun } from "../../../parts/context.ts";
import type { RunController } from "../state/run-controller.ts";

const draftsByRun = new WeakMap<RunController, Map<string, string | null>>();

const draftOf = (run: RunController, key: string): string | null => draftsByRun.get(run)?.get(key) ?? null;

/** @param key identifies the field within the run. @returns the draft, null if there is none, and its setter */
export function useDraft(key: string): readonly [string | null, (draft: string | null) => void] {
	const run = useRun();
	const [draft, setDraft] = useState(() => draftOf(run, key));
	const update = (text: string | null): void => {
		draftsByRun.set(run, (draftsByRun.get(run) ?? new Map()).set(key, text));
		setDraft(text);
	};
	return [draft, update];
}
