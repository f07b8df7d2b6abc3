import { expect, test } from "vitest";
import type { TurningPoint } from "../../../../../shared/narration/turning-point.ts";
import { quickenStep, readTurningPointStops } from "./stops.ts";

const frameUs = 20_000;
const nearUs = 2_000_000;

test.each([3, 30, 3_600])("a quiet stretch of %i s passes within 9 s, and its end at the selected speed", (seconds) => {
	const stretch = { fromUs: 0, toUs: seconds * 1_000_000, nearUs };
	let frameCount = 0;
	let lastSecondFrames = 0;
	for (let atUs = 0; atUs < stretch.toUs; atUs += quickenStep(atUs, frameUs, stretch)) {
		frameCount++;
		if (stretch.toUs - atUs <= 1_000_000) lastSecondFrames++;
	}
	expect(frameCount * frameUs).toBeLessThanOrEqual(Math.min(seconds, 9) * 1_000_000);
	expect(lastSecondFrames).toBe(50);
});

test("repeated turning points get a stop each, simultaneous ones share one, and a late fault is never left out", async () => {
	const pointAt = (atUs: number, text: string) => ({ atUs, text, nodes: [2] }) as unknown as TurningPoint;
	const elections = Array.from({ length: 100 }, (_, position) => pointAt(position + 1, "a leader was elected"));
	const all = [...elections, pointAt(1, "a link was cut"), pointAt(500, "web-1 crashed")];
	const stops = await readTurningPointStops(
		async (atUs) => {
			const later = all.filter((point) => point.atUs > atUs);
			const firstOfEach = later.filter((point) => later.find(({ text }) => text === point.text) === point);
			return { points: all.filter((point) => point.atUs === atUs), later: firstOfEach };
		},
		[{ name: "web-1" }],
	);
	expect(stops.slice(0, 2)).toMatchObject([
		{ number: 1, atUs: 1, node: 2, text: "A leader was elected. A link was cut." },
		{ number: 2, atUs: 2 },
	]);
	expect(stops.length).toBeLessThan(50);
	expect(stops.at(-1)?.text).toBe("web-1 crashed.");
});
