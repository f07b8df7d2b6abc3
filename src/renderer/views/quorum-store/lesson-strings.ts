/** UI strings for the quorum store captions in lessons. */
import { plural } from "../../strings/words.ts";

export const lessonLeaderlessStrings = {
	items: (count: number) => plural(count, "item"),
	missing: (count: number, missing: number) => `${plural(count, "item")}, ${missing} missing`,
} as const;
