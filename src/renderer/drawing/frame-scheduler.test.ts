import { describe, expect, test } from "vitest";
import { type Drawing, FrameScheduler } from "./frame-scheduler.ts";

/** A scheduler whose frames the test triggers. */
function manualScheduler() {
	let step: ((nowMs: number) => void) | null = null;
	const frames = {
		request: (next: (nowMs: number) => void) => {
			step = next;
			return 1;
		},
		cancel: () => {
			step = null;
		},
	};
	return { turns: new FrameScheduler(frames), draw: () => step?.(0), isRunning: () => step !== null };
}

class FakeDrawing implements Drawing {
	isFresh = false;
	wants: "now" | "soon" | false = false;
	moved = 0;
	painted = 0;
	move(): boolean {
		this.moved++;
		return this.isFresh;
	}
	due() {
		return this.wants;
	}
	paint(): void {
		this.painted++;
		this.wants = false;
	}
}

describe("FrameScheduler", () => {
	test("updates all drawings every frame and paints one per frame, round-robin", () => {
		const { turns, draw } = manualScheduler();
		const [a, b] = [new FakeDrawing(), new FakeDrawing()];
		turns.join(a);
		turns.join(b);
		for (let frame = 0; frame < 4; frame++) {
			a.wants = "soon";
			b.wants = "soon";
			draw();
			expect([a.painted + b.painted, a.moved, b.moved]).toEqual([frame + 1, frame + 1, frame + 1]);
		}
		expect([a.painted, b.painted]).toEqual([2, 2]);
	});

	test("skips painting in a frame with new run state, but never twice in a row", () => {
		const { turns, draw } = manualScheduler();
		const drawing = new FakeDrawing();
		turns.join(drawing);
		drawing.isFresh = true;
		drawing.wants = "soon";
		draw();
		expect(drawing.painted).toBe(0);
		draw();
		expect(drawing.painted).toBe(1);
	});

	test("paints urgent drawings immediately", () => {
		const { turns, draw } = manualScheduler();
		const [a, b] = [new FakeDrawing(), new FakeDrawing()];
		turns.join(a);
		turns.join(b);
		a.isFresh = true;
		a.wants = "now";
		b.wants = "now";
		draw();
		expect([a.painted, b.painted]).toEqual([1, 1]);
	});

	test("stops when the last drawing unregisters", () => {
		const { turns, isRunning } = manualScheduler();
		const unregisterFirst = turns.join(new FakeDrawing());
		const unregisterSecond = turns.join(new FakeDrawing());
		unregisterFirst();
		expect(isRunning()).toBe(true);
		unregisterSecond();
		expect(isRunning()).toBe(false);
	});
});
