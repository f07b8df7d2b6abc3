/** Captions for the quorum store: the number of items in each node's replica of a cart. Pure. */

import type { Caption, CaptionSource } from "../view.ts";
import { lessonLeaderlessStrings as labels } from "./lesson-strings.ts";
import { quorumFacts, readQuorum } from "./model.ts";

export const quorumStoreCaptions: CaptionSource = {
	factNames: quorumFacts,
	read(props) {
		const copies = readQuorum(props).keys[0]?.replicas ?? [];
		const lines = copies.map(({ node, versions, missingCount }): readonly [number, Caption] => {
			const count = new Set(versions.flatMap(({ items }) => items)).size;
			return [
				node,
				missingCount === 0
					? { text: labels.items(count), tone: "good" }
					: { text: labels.missing(count, missingCount), tone: "bad" },
			];
		});
		return { byNode: new Map(lines) };
	},
};
