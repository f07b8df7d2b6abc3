/** UI strings for the lesson drawing that compares shared memory (`box`) with message passing (`many`). */
import { formatThousands } from "../../../shared/units.ts";
import { plural } from "../../strings/words.ts";

const formatRatio = (ratio: number): string => formatThousands(Number(ratio.toPrecision(2)));

export const lessonCouplingStrings = {
	teams: "Two teams do the same work",
	team: {
		box: (workers: number) => `${plural(workers, "thread")}, one memory`,
		many: (workers: number) => `${plural(workers, "node")}, messages`,
	},
	memory: "memory",
	durationsTitle: "How long the work takes",
	workloadNames: { counter: "Counter", sum: "Sum" } as { readonly [work: string]: string },
	row: { box: "threads", many: "nodes" },
	messages: (count: number) => plural(count, "message"),
	running: "running…",
	notStarted: "not started",
	slowdown: (ratio: number) => `nodes need ${formatRatio(ratio)} times longer`,
	wrong: "wrong result",
} as const;
