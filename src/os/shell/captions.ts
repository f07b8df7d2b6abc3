/** Captions for laptops: the outcome of the latest command. Pure. */

import { bad, captionEach, plain } from "../../shared/view/captions.ts";
import { isInMemory } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { readLaptops, shellFacts } from "./view/model.ts";
import { shellCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = shellCaptionStrings;

export const captions: CaptionSource = {
	services: ["shell"],
	factNames: shellFacts,
	read(props) {
		const byNode = captionEach(readLaptops(props), ({ node, history }) => {
			const entries = history.filter(({ atUs }) => isInMemory(props, { node, atUs }));
			const entry = entries.find(({ output }) => output === null) ?? entries.at(-1);
			if (entry === undefined) return null;
			const [command = ""] = entry.line.trim().split(/\s+/);
			if (entry.output === null) return plain(labels.running(command));
			return entry.ok ? plain(labels.succeeded(command)) : bad(labels.failed(command));
		});
		return { byNode };
	},
};
