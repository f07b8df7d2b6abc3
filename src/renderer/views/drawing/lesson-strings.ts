/** UI strings for the drawings of a website in lessons. */

import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";

export const lessonServersStrings = {
	title: "Web servers",
	runningCount: (upCount: number, total: number) =>
		upCount === total ? pluralise(total, "server") : `${upCount} of ${pluralise(total, "server")} running`,
	meanLoad: (percent: number) => `on average ${percent}% busy`,
	key: "Each box is a server. The fuller it is, the busier the server.",
	atLimit: "Striped servers are at the load balancer's limit, and get no more visitors.",
	serverLoad: (percent: number) => `${percent}% busy`,
} as const;

const errorCount = (count: number): string => pluralise(count, "error");

export const visitorsStrings = {
	title: "Visitors",
	lastSecond: (title: string) => `${title} in the last second:`,
	sinceStart: (title: string) => `${title} since the start:`,
	idle: "No new requests in the last second",
	answered: (count: number) => `${formatThousands(count)} got an answer`,
	errors: (count: number) => `${formatThousands(count)} got an error`,
	errorsTotal: (count: number) => `${errorCount(count)} since the start`,
	queuing: (count: number) => `Load balancer's queue: ${count === 0 ? "empty" : formatThousands(count)}`,
	perFigure: (count: number) => `${count} per figure`,
	refusing: "The load balancer turns visitors away",
} as const;
