/** UI strings for the lesson drawing of many web servers. */

import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";

export const serverStrings = {
	title: "Web servers",
	runningCount: (upCount: number, total: number) =>
		upCount === total ? pluralise(total, "server") : `${upCount} of ${pluralise(total, "server")} running`,
	meanLoad: (percent: number) => `on average ${percent}% busy`,
	waitingTotal: (count: number) =>
		count === 0 ? "No server has a queue" : `${pluralise(count, "visitor is", "visitors are")} waiting at the servers`,
	serverLoad: (percent: number) => `${percent}% busy`,
	waiting: (count: number) => `${formatThousands(count)} waiting`,
	more: (count: number) => `+${formatThousands(count)}`,
	key: {
		waiting: "waiting visitor",
		upTo: (percent: number) => `up to ${percent}% busy`,
		above: (percent: number) => `over ${percent}% busy`,
		atLimit: "at the load balancer's limit",
		down: "crashed",
	},
} as const;
