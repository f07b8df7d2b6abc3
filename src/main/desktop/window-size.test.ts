import { expect, test } from "vitest";
import { placeWindow } from "./window-size.ts";

const workArea = { x: 100, y: 30, width: 1024, height: 738 };

test("a window from a larger screen shrinks to fit", () => {
	expect(placeWindow({ width: 2000, height: 1200, isMaximized: false }, { workArea, previous: undefined })).toEqual(
		workArea,
	);
});

test("each further window is on the screen, and does not cover the previous one", () => {
	const size = { width: 800, height: 600, isMaximized: false };
	let previous = placeWindow(size, { workArea, previous: undefined });
	expect(previous).toEqual({ x: 212, y: 99, width: 800, height: 600 });
	for (let count = 0; count < 20; count++) {
		const next = placeWindow(size, { workArea, previous });
		expect(next).not.toEqual(previous);
		expect(next.x + next.width).toBeLessThanOrEqual(workArea.x + workArea.width);
		expect(next.y + next.height).toBeLessThanOrEqual(workArea.y + workArea.height);
		previous = next;
	}
});
