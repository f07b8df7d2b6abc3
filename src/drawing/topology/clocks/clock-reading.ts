/** The words for the clock of a node, or for the clocks of a group. Pure. */
import { formatTimeOfDay } from "../../../shared/time-text.ts";
import { drawingLabels } from "../../labels.ts";
import type { NodeLook } from "../topology-scene.ts";

export interface ClockReading {
	/** `12:00:06.2`, or a range. */
	readonly time: string;
	/** Such as `+2 s` or `fast`; empty for a right clock, and for clocks that differ. */
	readonly error: string;
	readonly isWrong: boolean;
}

const hundredthsAndBelow = -2;
const hoursAndMinutesLength = "12:00:".length;

const inTenths = (timeUs: number): string => formatTimeOfDay(timeUs).slice(0, hundredthsAndBelow);

const errorOf = ({ skew, clock }: NodeLook): string =>
	skew !== "" || clock?.drift === undefined ? skew : drawingLabels.clockDrifts[clock.drift];

export const hasWrongClock = (look: NodeLook): boolean => errorOf(look) !== "";

/** Undefined if none of the nodes shows its time. */
export function readClocks(looks: readonly NodeLook[]): ClockReading | undefined {
	const shown = looks.filter(({ clock }) => clock !== undefined);
	const timesUs = shown.flatMap(({ clock }) => clock?.timeUs ?? []).sort((a, b) => a - b);
	const [earliestUs, latestUs] = [timesUs[0], timesUs.at(-1)];
	if (earliestUs === undefined || latestUs === undefined) return undefined;
	const [earliest, latest] = [inTenths(earliestUs), inTenths(latestUs)];
	const isSameMinute = latest.startsWith(earliest.slice(0, hoursAndMinutesLength));
	const [error = "", ...otherErrors] = new Set(shown.map(errorOf));
	return {
		time: earliest === latest ? earliest : `${earliest}–${isSameMinute ? latest.slice(hoursAndMinutesLength) : latest}`,
		error: otherErrors.length === 0 ? error : "",
		isWrong: shown.some(hasWrongClock),
	};
}

/** For a line of text, from the longest. A right clock has only its time. */
export function clockTexts({ time, error }: ClockReading): readonly string[] {
	return error === "" ? [time] : [`${time} ${error}`, drawingLabels.racks.clock(error), error];
}
