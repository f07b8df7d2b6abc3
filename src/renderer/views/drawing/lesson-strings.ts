/** UI strings for the drawings of a website in lessons. */

import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";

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
