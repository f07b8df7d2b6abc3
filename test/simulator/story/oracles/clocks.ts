/** Checks what a reason says about clocks against the plan and the events that changed them. */
import { usPerSecond } from "../../../../src/shared/units.ts";
import { arrivalUs, type TrueMessage } from "../run-truth.ts";
import { type Claims, isDuration, type Told } from "./oracle.ts";

/** Only for labs whose clocks start right. */
function skewUsOf({ truth }: Told, node: string, atUs: number): number {
	const eventsOf = (kind: "clockStepped" | "clockDriftChanged") =>
		truth.events(kind).filter((event) => event.node === node && event.atUs <= atUs);
	const steppedUs = eventsOf("clockStepped").reduce((us, { fields }) => us + Number(fields.deltaUs), 0);
	return eventsOf("clockDriftChanged").reduce((us, change, index, all) => {
		const lengthUs = (all[index + 1]?.atUs ?? atUs) - change.atUs;
		return us + (lengthUs / usPerSecond) * Number(change.fields.driftPpm);
	}, steppedUs);
}

export const clocksDifferPattern = "NODE's clock is DURATION (ahead of|behind) NODE's";

/** @param parts of `clocksDifferPattern` */
export function clocksDiffer(told: Told, heartbeat: TrueMessage | undefined, parts: readonly string[]): Claims {
	if (heartbeat === undefined) return { "a heartbeat is drawn": false };
	const [node = "", duration = "", direction, other = ""] = parts;
	const leadUs = skewUsOf(told, node, heartbeat.atUs) - skewUsOf(told, other, heartbeat.atUs);
	return {
		"the heartbeat is between the two": [node, other].sort().join() === [heartbeat.from, heartbeat.to].sort().join(),
		"it has arrived": arrivalUs(heartbeat) <= told.atUs,
		[`the clock leads by ${leadUs} µs`]: isDuration(duration, direction === "behind" ? -leadUs : leadUs),
	};
}

export function takesToArrive(heartbeat: TrueMessage | undefined, duration: string): Claims {
	const transitUs = heartbeat === undefined ? 0 : arrivalUs(heartbeat) - heartbeat.atUs;
	return { [`the drawn heartbeat took ${transitUs} µs`]: isDuration(duration, transitUs) };
}
