/** UI strings for the lesson drawing of the quorum store. */
import { pluralise } from "../../../shared/plural.ts";

export const lessonLeaderlessStrings = {
	items: (count: number) => `has ${pluralise(count, "item")}`,
	missing: (count: number, total: number) => `has ${count} of ${pluralise(total, "item")}`,
	saw: (count: number) => `last saw ${pluralise(count, "item")}`,
	cannotAdd: (count: number) => `saw ${count}, cannot add`,
	cannotRead: (replicas: number) => `reaches ${pluralise(replicas, "replica")}`,
	finished: "finished shopping",
	quorums: (read: number, write: number) =>
		`A read needs ${pluralise(read, "replica")}. A write needs ${pluralise(write, "replica")}.`,
} as const;
