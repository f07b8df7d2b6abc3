/** UI strings for the web server grid in lessons. */
import { formatCount } from "../../../shared/units.ts";

export const lessonServersStrings = {
	title: "Web servers",
	runningCount: (upCount: number, total: number) =>
		upCount === total ? formatCount(total, "server") : `${upCount} of ${formatCount(total, "server")} running`,
	meanLoad: (percent: number) => `on average ${percent}% busy`,
	serverLoad: (percent: number) => `${percent}% busy`,
} as const;
