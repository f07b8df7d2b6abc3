/** Captions for search: the servers that delayed the latest query. Pure. */

import { captionEach, warning } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { queriesCounted, queryAnswered } from "./fact-names.ts";
import { readSearch } from "./view/model.ts";
import { placeShelves, readShelves } from "./view/shelves.ts";
import { searchCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = searchCaptionStrings;

export const captions: CaptionSource = {
	services: ["search-server"],
	factNames: [queryAnswered, queriesCounted],
	outline: (plan) => ({ shelves: placeShelves(plan) }),
	read(props) {
		const cells = readSearch(props)?.cells ?? [];
		const byNode = captionEach(listMembers(props, "search-server"), (_, index) =>
			cells[index]?.icon === "late" ? warning(labels.late) : null,
		);
		return { byNode, ...readShelves(props) };
	},
};
