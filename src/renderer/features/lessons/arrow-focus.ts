/** The arrow keys in a lesson's drawing. They move the focus, so a screen reader announces each node and its state. */
import type { KeyboardEvent } from "react";
import { centreOf } from "../../../drawing/geometry/boxes.ts";
import { nearestInDirection } from "../run/topology/hit-testing.ts";
import { arrowDirections } from "../run/topology/keyboard-input.ts";

/** Links cross and overlap, so only Tab reaches them. */
const nodeButtons = "[aria-pressed]:not(.link-hit, :disabled)";

export function moveFocusInDrawing(event: KeyboardEvent): void {
	const { key, target, altKey, ctrlKey, metaKey } = event;
	const direction = altKey || ctrlKey || metaKey ? undefined : arrowDirections[key];
	if (direction === undefined || !(target instanceof Element) || !target.matches(".stage-view [aria-pressed]")) return;
	event.preventDefault();
	const buttons = [...(target.closest(".stage-view")?.querySelectorAll<HTMLElement>(nodeButtons) ?? [])];
	const centres = [...buttons, target].map((element) => centreOf(element.getBoundingClientRect()));
	buttons[nearestInDirection(centres, buttons.length, direction) ?? -1]?.focus();
}
