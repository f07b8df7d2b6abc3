/** The nodes and links that a lesson asks the student to click. A drawing gives their buttons the class `is-invited`. */
import { createContext, useContext } from "react";
import type { RunController } from "../../features/run/state/run-controller.ts";
import type { Selection } from "../../features/run/state/run-state.ts";

/** Indices into the plan. */
export interface InvitedTargets {
	readonly nodes: readonly number[];
	readonly links: readonly number[];
}

export const InvitedTargetsContext = createContext<(InvitedTargets & { readonly run: RunController }) | null>(null);

/** Null for the second run of a comparison. */
export function useInvitedTargets(run: RunController): InvitedTargets | null {
	const invited = useContext(InvitedTargetsContext);
	return invited?.run === run ? invited : null;
}

export function isInvited(targets: InvitedTargets | null, target: Selection): boolean {
	if (targets === null) return false;
	if (target?.kind === "node") return targets.nodes.includes(target.node);
	return target?.kind === "link" && targets.links.includes(target.link);
}

/** `is-invited` if the student is asked to click the target, and otherwise empty. */
export function useInvitedClass(run: RunController, target: Selection): string {
	return isInvited(useInvitedTargets(run), target) ? "is-invited" : "";
}
