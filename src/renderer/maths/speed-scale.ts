/** Playback speeds: from 0.01x to 100x, and "max" (unthrottled). Pure. */

/** Simulated seconds per wall-clock second, or unthrottled. */
export type Speed = number | "max";

const speedMax = 100;

/** Rounds to two significant digits. */
function roundSpeed(speed: number): number {
	return Number(speed.toPrecision(2));
}

const presets: readonly Speed[] = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, "max"];

const realTimeSecondsMax = 600;
const targetPlaybackSeconds = 60;

/** Initial speed for a run of this length. Long runs are scaled to play in about a minute. */
export function initialSpeed(durationUs: number): Speed {
	const seconds = durationUs / 1_000_000;
	if (seconds <= realTimeSecondsMax) return 1;
	const speed = roundSpeed(seconds / targetPlaybackSeconds);
	return speed > speedMax ? "max" : speed;
}

/** Replays can use any speed; a live run above `speedMax` is unthrottled. */
export const toLiveSpeed = (speed: Speed): Speed => (speed !== "max" && speed > speedMax ? "max" : speed);

/** The next preset in a direction, for keyboard shortcuts. */
export function nextSpeed(speed: Speed, direction: 1 | -1): Speed {
	const value = speed === "max" ? Number.POSITIVE_INFINITY : speed;
	const ordered = direction === 1 ? presets : [...presets].reverse();
	const next = ordered.find((preset) => {
		const presetValue = preset === "max" ? Number.POSITIVE_INFINITY : preset;
		return direction === 1 ? presetValue > value * 1.001 : presetValue < value * 0.999;
	});
	return next ?? speed;
}

export function speedText(speed: Speed): string {
	return speed === "max" ? "max" : `${speed}×`;
}
