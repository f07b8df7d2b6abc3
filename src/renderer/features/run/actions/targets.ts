/** The things that have actions, and their names. Pure. */

import { outlineLab } from "../../../../drawing/lab-outline.ts";
import { captionsByName } from "../../../../os/profiles.ts";
import { messageLabel } from "../../../../shared/events/program-messages.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import type { NodeGroup } from "../../../../shared/view/outline.ts";
import { strings } from "../../../strings.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { isSameFlight } from "../state/run-state.ts";

export type NodesTarget = Extract<DrawnTarget, { readonly kind: "node" | "group" }>;

export const groupsOf = (plan: Plan): readonly NodeGroup[] => outlineLab(plan, captionsByName).groups;

export const nodesOf = (target: NodesTarget): readonly number[] =>
	target.kind === "node" ? [target.node] : target.group.nodes;

export function nameInSentence(run: { readonly plan: Plan }, target: DrawnTarget): string {
	return target.kind === "group" ? target.group.name : targetName(run, target);
}

export function targetName({ plan }: { readonly plan: Plan }, target: DrawnTarget): string {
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
			return target.group.title;
		case "links":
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
		case "group":
			return b?.kind === "group" && a.group.id === b.group.id;
		case "links":
			return b?.kind === "links" && a.name === b.name && a.links.join() === b.links.join();
		case "wall":
			return b?.kind === "wall";
	}
}
