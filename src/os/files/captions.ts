/** Captions for the file system: the replicas on each node's drives. Pure. */

import { bad, captionEach, plain } from "../../shared/view/captions.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { filesFacts, readFilesMap } from "./view/model.ts";
import { filesCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = filesCaptionStrings;

export const captions: CaptionSource = {
	services: ["files-blocks"],
	factNames: filesFacts,
	read(props) {
		const machines = readFilesMap(props).regions.flatMap((region) => region.machines);
		const byNode = captionEach(machines, ({ drives, transfers }) => {
			const replicas = drives.flatMap((drive) => (drive.hasFailed ? [] : drive.replicas));
			const corruptedCount = replicas.filter(({ isCorrupted }) => isCorrupted).length;
			if (corruptedCount > 0) return bad(labels.corrupted(corruptedCount));
			return plain(transfers.length > 0 ? labels.copying(transfers.length) : labels.replicas(replicas.length));
		});
		return { byNode };
	},
};
