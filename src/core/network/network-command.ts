/** Identifies network commands, and validates, sets and restores link properties. */

import type { LinkDirection as CommandDirection } from "../../shared/command/addresses.ts";
import type { Command } from "../../shared/command/command.ts";
import { delayUsMax, type LinkProperty, linkProperties } from "../../shared/command/link-properties.ts";
import { unreachable } from "../../shared/errors.ts";
import type { LinkModel, Plan } from "../../shared/plan/plan.ts";
import type { LinkDirection } from "./link-direction.ts";

export type NetworkCommand = Exclude<
	Command,
	{ readonly nodes: unknown } | { readonly node: unknown } | { readonly kind: "skip" }
>;

export function isNetworkCommand(command: Command): command is NetworkCommand {
	return !("nodes" in command || "node" in command || command.kind === "skip");
}

/** Why the value is invalid for the property, or null. */
export function setLinkRejectionReason(plan: Plan, command: Extract<Command, { kind: "setLink" }>): string | null {
	const { property, value } = command;
	const link = plan.links[command.link];
	if (link === undefined) return `there is no link ${command.link}`;
	if (value === null) return null;
	switch (property) {
		case "floorUs":
			if (value > delayUsMax) return `floorUs is ${value}; it must be at most a day`;
			return Number.isSafeInteger(value) && value >= 1
				? null
				: `floorUs is ${value}; it must be a whole number of microseconds, 1 at least`;
		case "jitterUs":
		case "bitsPerSecond":
		case "filter":
			return Number.isSafeInteger(value) && value >= 0
				? null
				: `${property} is ${value}; it must be a whole number, 0 at least`;
		case "reorderRatio":
		case "lossRatio":
		case "duplicateRatio":
		case "corruptRatio":
			return ratioRejectionReason(property, value);
		default:
			return unreachable(property);
	}
}

function ratioRejectionReason(property: string, value: number): string | null {
	return value >= 0 && value <= 1 ? null : `${property} is ${value}; it must lie between 0 and 1`;
}

/** A link property that a heal resets to its planned value. */
export interface RestoredProperty {
	readonly link: number;
	readonly direction: CommandDirection;
	readonly property: LinkProperty;
	/** The value in `set link` terms; null for a non-uniform jitter, which the command cannot express. */
	readonly value: number | null;
}

function plannedValue(model: LinkModel, property: LinkProperty): number | null {
	if (property !== "jitterUs") return model[property] ?? 0;
	const { jitter } = model;
	if (jitter.kind === "uniform") return jitter.maxUs;
	return jitter.kind === "constant" && jitter.us === 0 ? 0 : null;
}

/**
 * The overridden properties of a link, in property order. Two directions that return to the same value yield one `both`
 * entry.
 */
export function propertiesToRestore(
	plan: Plan,
	[forward, backward]: readonly [LinkDirection, LinkDirection],
	direction: CommandDirection,
): readonly RestoredProperty[] {
	const { link } = forward;
	const planned = plan.links[link] as Plan["links"][number];
	return linkProperties.flatMap((property): readonly RestoredProperty[] => {
		const isForwardOverridden = direction !== "backward" && forward.overriddenProperties.has(property);
		const isBackwardOverridden = direction !== "forward" && backward.overriddenProperties.has(property);
		const values = {
			forward: plannedValue(planned.forward, property),
			backward: plannedValue(planned.backward, property),
		};
		if (isForwardOverridden && isBackwardOverridden && values.forward === values.backward)
			return [{ link, direction: "both", property, value: values.forward }];
		return [
			...(isForwardOverridden ? [{ link, direction: "forward" as const, property, value: values.forward }] : []),
			...(isBackwardOverridden ? [{ link, direction: "backward" as const, property, value: values.backward }] : []),
		];
	});
}

/** Resets overridden properties to their planned values. */
export function restoreProperties(
	direction: LinkDirection,
	model: LinkModel,
	properties: readonly LinkProperty[] = linkProperties,
): void {
	for (const property of properties) {
		if (!direction.overriddenProperties.has(property)) continue;
		if (property === "jitterUs") direction.setJitter(model.jitter);
		else setProperty(direction, property, property === "reorderRatio" && model.fifo ? 0 : (model[property] ?? 0));
		direction.overriddenProperties.delete(property);
	}
}

/** Affects only messages that enter the link later. */
export function setProperty(direction: LinkDirection, property: LinkProperty, value: number): void {
	direction.overriddenProperties.add(property);
	switch (property) {
		case "floorUs":
			direction.floorUs = value;
			break;
		case "jitterUs":
			direction.setJitter({ kind: "uniform", maxUs: value });
			break;
		case "bitsPerSecond":
			direction.setBitsPerSecond(value);
			break;
		case "filter":
			direction.filter = value;
			break;
		default:
			direction.setRatio(property, value);
	}
}
