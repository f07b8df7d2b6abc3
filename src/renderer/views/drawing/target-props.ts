/** Props for the invisible SVG elements over a lesson's drawing. */
import type { KeyboardEvent } from "react";
import type { Box } from "../../../application/drawing/boxes.ts";

/** Props that make an SVG element a button. */
export function buttonProps(label: string, onPress: () => void): object {
	const onKeyDown = (event: KeyboardEvent): void => {
		if (event.key !== "Enter" && event.key !== " ") return;
		event.preventDefault();
		onPress();
	};
	return { role: "button", tabIndex: 0, "aria-label": label, onClick: onPress, onKeyDown };
}

export const rectProps = ({ left, top, right, bottom }: Box): object => ({
	x: left,
	y: top,
	width: right - left,
	height: bottom - top,
	rx: 10,
});
