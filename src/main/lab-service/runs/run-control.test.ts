import { beforeEach, expect, test } from "vitest";
import type { ToCluster } from "../../simulation/cluster-protocol.ts";
import { RunControl } from "./run-control.ts";

const requests: ToCluster[] = [];
let control: RunControl;

beforeEach(() => {
	requests.length = 0;
	control = new RunControl({ send: (request) => void requests.push(request), virtualUs: () => 10, speed: 1 });
});

/** Sequence number of the latest control request. */
const latestSequence = (): number =>
	Math.max(...requests.flatMap((request) => ("sequence" in request ? [request.sequence ?? 0] : [])));
const lastBreakpoint = (): unknown => requests.findLast(({ kind }) => kind === "pauseWhen");
const lastSpeedRequest = (): unknown => requests.findLast(({ kind }) => kind === "speed");

test("a message step runs at full speed, then restores the speed and clears the breakpoint", () => {
	control.stepMessage();
	expect(lastBreakpoint()).toMatchObject({ predicate: { kind: "event", event: "messageDelivered", afterUs: 9 } });
	expect(lastSpeedRequest()).toEqual({ kind: "speed", speed: "max" });
	control.onPaused(latestSequence());
	expect(lastSpeedRequest()).toEqual({ kind: "speed", speed: 1 });
	expect(lastBreakpoint()).toEqual({ kind: "pauseWhen", predicate: null });
});

test("a late pause from an earlier step does not cancel the current step", () => {
	control.stepMessage();
	const first = latestSequence();
	control.stepMessage();
	control.onPaused(first);
	expect(lastBreakpoint()).toMatchObject({ predicate: { kind: "event", event: "messageDelivered" } });
	expect(lastSpeedRequest()).toEqual({ kind: "speed", speed: "max" });
	control.onPaused(latestSequence());
	expect(lastBreakpoint()).toEqual({ kind: "pauseWhen", predicate: null });
});

test("a speed set during a step applies after the step", () => {
	control.stepMessage();
	control.setSpeed(0.1);
	expect(lastSpeedRequest()).toEqual({ kind: "speed", speed: "max" });
	control.onPaused(latestSequence());
	expect([lastSpeedRequest(), control.speed]).toEqual([{ kind: "speed", speed: 0.1 }, 0.1]);
});

test("a pause from a restarted thread, which has no sequence number, ends the step", () => {
	control.stepMessage();
	control.onPaused(0);
	expect(lastBreakpoint()).toEqual({ kind: "pauseWhen", predicate: null });
});
