/** Names the edits of a fix by the actions that the services declare, such as "Require a majority". Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ServiceTables } from "../context.ts";
import { findUnsafeSettings, findUnusedProtections } from "../services/unsafe-settings.ts";
import { editsOf, type SettingEdit, settingText } from "./lab-changes.ts";

interface NamedEdits {
	readonly actions: readonly string[];
	/** The edits that no action covers, such as another timeout. */
	readonly unnamed: readonly SettingEdit[];
}

export function nameEdits(services: ServiceTables, plan: Plan, edits: readonly SettingEdit[]): NamedEdits {
	const candidates = [...findUnsafeSettings(services, plan), ...findUnusedProtections(services, plan)]
		.flatMap((use) => (use.action === undefined ? [] : [{ action: use.action, needed: editsOf(use) }]))
		// An action that changes several settings comes before those that change one of them.
		.toSorted((a, b) => b.needed.length - a.needed.length);
	const actions = new Set<string>();
	let unnamed = edits;
	for (const { action, needed } of candidates) {
		const covered = unnamed.filter((edit) =>
			needed.some((other) => other.target === edit.target && settingText(other) === settingText(edit)),
		);
		if (covered.length < needed.length) continue;
		actions.add(action);
		unnamed = unnamed.filter((edit) => !covered.includes(edit));
	}
	return { actions: [...actions], unnamed };
}

/** One imperative sentence, without its full stop. */
export function joinActions(actions: readonly string[]): string {
	return joinWithAnd(
		actions.map((action, index) => (index === 0 ? action : action.charAt(0).toLowerCase() + action.slice(1))),
	);
}
