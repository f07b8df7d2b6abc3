/** The things that have actions, and their names. Pure. */
import { messageLabel } from "../../../../shared/events/program-messages.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { strings } from "../../../strings.ts";
import { isSameFlight } from "../state/run-state.ts";
import type { DrawnTarget } from "../state/tool.ts";

export interface GroupTarget {
	readonly kind: "group";
	readonly name: string;
	readonly nodes: readonly number[];
}

export type ActionTarget = DrawnTarget | GroupTarget;

export function targetName({ plan }: { readonly plan: Plan }, target: ActionTarget): string {
	switch (target.kind) {
		case "node":
			return plan.nodes[target.node]?.name ?? "";
		case "link": {
			const link = plan.links[target.link];
			const names = planIndexOf(plan).vertexNames;
			return link === undefined ? "" : `${names[link.a]} — ${names[link.b]}`;
		}
		case "message": {
			const { from, to, sequence, copy } = target.flight;
			const labels = strings.topology;
			return labels.messageName(
				labels.messageNumber(messageLabel(target.flight, plan) ?? "?", sequence, copy),
				plan.nodes[from]?.name ?? "?",
				plan.nodes[to]?.name ?? "?",
			);
		}
		case "group":
			return target.name;
		case "wall":
			return strings.topology.partition;
	}
}

export function isSameTarget(a: DrawnTarget, b: DrawnTarget | null): boolean {
	switch (a.kind) {
		case "node":
			return b?.kind === "node" && a.node === b.node;
		case "link":
			return b?.kind === "link" && a.link === b.link;
		case "message":
			return b?.kind === "message" && isSameFlight(a.flight, b.flight);
		case "wall":
			return b?.kind === "wall";
	}
}
