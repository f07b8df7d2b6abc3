/** Texts of the view that shows a year of drive failures. */
import { plural } from "../words.ts";

export const drivesStrings = {
	title: "Drives",
	explains: "Shows which drives failed, what data was lost, and the repair traffic.",
	year: "Progress",
	day: (day: number, days: number) => `day ${day} of ${days}`,
	allWhole: "All stripes are complete",
	short: (stripes: number) => `${plural(stripes, "stripe")} incomplete`,
	lost: (stripes: number) => `${plural(stripes, "stripe")} lost`,
	found: (stripes: number) => `${plural(stripes, "stripe")} available again`,
	kept: (units: number, needed: number, sets: number) =>
		`${needed === 1 ? plural(units, "replica") : `${plural(units, "unit")}, any ${needed} restore the data`}, ${sets === 0 ? "on random drives" : `in ${plural(sets, "set")} of drives`}`,
	drives: "Drives",
	dead: "Failed now",
	replaced: "Replaced",
	stop: "Pause on this day",
	goOn: "Continue to the end",
	silent: "Nodes not responding",
	stripes: "Stripes",
	moved: "Total repair traffic",
	terabytes: (gigabytes: number) => `${(gigabytes / 1_000).toFixed(1)} TB`,
	deadChart: "Failed drives",
	missingChart: "Incomplete stripes",
	lostChart: "Lost stripes",
	movedChart: "Repair traffic, TB per day",
	now: (value: string) => `${value} at the time shown`,
	onDay: (day: number) => `${Math.round(day)} d`,
	losses: "Lost data and causes",
	loss: (count: number, reason: string) => `${plural(count, "stripe")} when ${reason}`,
} as const;
