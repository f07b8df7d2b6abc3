/** UI strings for the lesson drawing of the quorum store. */
import { plural } from "../../strings/words.ts";

export const lessonLeaderlessStrings = {
	items: (count: number) => `has ${plural(count, "item")}`,
	missing: (count: number, total: number) => `has ${count} of ${plural(total, "item")}`,
	saw: (count: number) => `last saw ${plural(count, "item")}`,
	cannotAdd: (count: number) => `saw ${plural(count, "item")}, cannot add`,
	cannotRead: (replicas: number) => `reaches ${plural(replicas, "replica")}: errors`,
	finished: "finished shopping",
	quorums: (read: number, write: number) =>
		`A read needs ${plural(read, "replica")}. A write needs ${plural(write, "replica")}.`,
} as const;
