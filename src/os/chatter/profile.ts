/** The words for `chatter`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";

export const profiles = {
	chatter: {
		title: "Random activity",
		category: "internal",
		keywords: [],
		summary: "Uses all functions of a node at random, to test that a run can be repeated.",
		measures: {},
		recipe: null,
		traffic: { members: "peers" },
		view: null,
	},
} satisfies ServiceProfiles;
