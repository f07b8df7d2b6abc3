/** The words for `misbehaving`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";

export const profiles = {
	misbehaving: {
		title: "Faulty program",
		category: "internal",
		keywords: [],
		summary:
			"A faulty program: it loops forever, uses all memory, throws an error, or sends a message that is too large.",
		measures: {},
		recipe: null,
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
