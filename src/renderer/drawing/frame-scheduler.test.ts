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
	return { scheduler: new FrameScheduler(frames), runFrame: () => step?.(0), isRunning: () => step !== null };
}

class FakeDrawing implements Drawing {
	hasNewState = false;
	urgency: "now" | "soon" | false = false;
	updates = 0;
	paints = 0;
	update(): boolean {
		this.updates++;
		return this.hasNewState;
	}
	repaintUrgency() {
		return this.urgency;
	}
	paint(): void {
		this.paints++;
		this.urgency = false;
	}
}

describe("FrameScheduler", () => {
	test("updates all drawings every frame and paints one per frame, round-robin", () => {
		const { scheduler, runFrame } = manualScheduler();
		const a = new FakeDrawing();
		const b = new FakeDrawing();
		scheduler.register(a);
		scheduler.register(b);
		for (let frame = 0; frame < 4; frame++) {
			a.urgency = "soon";
			b.urgency = "soon";
			runFrame();
			expect([a.paints + b.paints, a.updates, b.updates]).toEqual([frame + 1, frame + 1, frame + 1]);
		}
		expect([a.paints, b.paints]).toEqual([2, 2]);
	});

	test("skips painting in a frame with new run state, but never twice in a row", () => {
		const { scheduler, runFrame } = manualScheduler();
		const drawing = new FakeDrawing();
		scheduler.register(drawing);
		drawing.hasNewState = true;
		drawing.urgency = "soon";
		runFrame();
		expect(drawing.paints).toBe(0);
		runFrame();
		expect(drawing.paints).toBe(1);
	});

	test("paints urgent drawings immediately", () => {
		const { scheduler, runFrame } = manualScheduler();
		const a = new FakeDrawing();
		const b = new FakeDrawing();
		scheduler.register(a);
		scheduler.register(b);
		a.hasNewState = true;
		a.urgency = "now";
		b.urgency = "now";
		runFrame();
		expect([a.paints, b.paints]).toEqual([1, 1]);
	});

	test("stops when the last drawing unregisters", () => {
		const { scheduler, isRunning } = manualScheduler();
		const unregisterFirst = scheduler.register(new FakeDrawing());
		const unregisterSecond = scheduler.register(new FakeDrawing());
		unregisterFirst();
		expect(isRunning()).toBe(true);
		unregisterSecond();
		expect(isRunning()).toBe(false);
	});
});
