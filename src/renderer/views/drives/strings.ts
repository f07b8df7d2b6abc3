/** UI strings for the view that shows a year of drive failures. */
import { plural } from "../../strings/words.ts";

export const drivesStrings = {
	title: "Drives",
	description: "Shows which drives failed, what data was lost, and the repair traffic.",
	progress: "Progress",
	day: (day: number, days: number) => `day ${day} of ${days}`,
	allComplete: "All stripes are complete",
	incomplete: (stripes: number) => `${plural(stripes, "stripe")} incomplete`,
	lost: (stripes: number) => `${plural(stripes, "stripe")} lost`,
	recovered: (stripes: number) => `${plural(stripes, "stripe")} available again`,
	layout: ({ units, needed, sets }: { readonly units: number; readonly needed: number; readonly sets: number }) =>
		`${needed === 1 ? plural(units, "replica") : `${plural(units, "unit")}, any ${needed} restore the data`}, ${sets === 0 ? "on random drives" : `in ${plural(sets, "set")} of drives`}`,
	drives: "Drives",
	failedDrives: "Failed so far",
	replaced: "Replaced",
	pause: "Pause on this day",
	resume: "Continue to the end",
	unresponsiveNodes: "Nodes not responding",
	stripes: "Stripes",
	repairTraffic: "Total repair traffic",
	terabytes: (gigabytes: number) => `${(gigabytes / 1_000).toFixed(1)} TB`,
	failedChart: "Drives failed so far",
	incompleteChart: "Incomplete stripes",
	lostChart: "Lost stripes",
	repairChart: "Repair traffic, TB per day",
	currentValue: (value: string) => `${value} at the time shown`,
	dayTick: (day: number) => `${Math.round(day)} d`,
	losses: "Lost data and causes",
	loss: (count: number, reason: string) => `${plural(count, "stripe")} when ${reason}`,
} as const;
