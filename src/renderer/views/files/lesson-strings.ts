/** UI strings for the file replication lesson drawing. */
import { plural } from "../../strings/words.ts";
import type { RegionModel } from "./drawing-model.ts";

export const lessonFilesStrings = {
	label: "Where the copies are",
	replica: { available: "has a copy", offline: "has a copy that is offline" },
	region: (name: string) => name.slice(0, 1).toUpperCase() + name.slice(1),
	replicaCount({ availableCount, offlineCount }: Pick<RegionModel, "availableCount" | "offlineCount">) {
		const count = availableCount + offlineCount;
		if (count === 0) return "no copy";
		const copies = plural(count, "copy", "copies");
		if (offlineCount === 0) return copies;
		return availableCount === 0 ? `${copies}, offline` : `${copies}, ${offlineCount} offline`;
	},
	rebuilt: "Destroyed. These are new servers.",
	destroy: (region: string) => `Destroy ${region}`,
	open: (file: string) => `Open ${file}`,
	/** In the past tense, because a result stays on the screen after later faults. */
	state: (file: string) =>
		({
			none: "No file yet",
			saving: `Saving ${file}…`,
			saved: `You saved ${file}`,
			notSaved: `You could not save ${file}`,
			opening: `Opening ${file}…`,
			opened: `You opened ${file}`,
			lost: `${file} is lost: no copy is left`,
			unavailable: `You could not open ${file}`,
		}) as const,
} as const;
