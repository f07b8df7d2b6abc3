/** UI strings for the file replication lesson drawing. */
import { plural } from "../../strings/words.ts";

export const lessonFilesStrings = {
	label: "Where the copies are",
	hasReplica: "has a copy",
	region: (name: string) => name.slice(0, 1).toUpperCase() + name.slice(1),
	replicaCount: (count: number) => (count === 0 ? "no copy" : plural(count, "copy", "copies")),
	destroy: (region: string) => `Destroy ${region}`,
	open: (file: string) => `Open ${file}`,
	saveAgain: "Save it again",
	state: (file: string) =>
		({
			none: "No file yet",
			saving: `Saving ${file}…`,
			saved: `${file} is saved`,
			notSaved: `${file} is not saved`,
			opening: `Opening ${file}…`,
			opened: `${file} opens`,
			lost: `${file} is lost: no copy is left`,
			unavailable: `${file} does not open now`,
		}) as const,
} as const;
