/** The lanes of the quorum store: which carts each store has, and when it has fallen behind. Pure. */

import { bad, captionEach, plain, warning } from "../../../shared/view/captions.ts";
import { listMembers, selectFacts } from "../../../shared/view/members.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { itemAdded } from "../fact-names.ts";
import { type KeyReplicas, readQuorum, storeService } from "./model.ts";
import { findCartsWithoutQuorum } from "./quorums.ts";
import { quorumCaptionStrings as labels } from "./strings.ts";

/** Every write reaches some replica last, which is no news unless it takes this long after its acknowledgement. */
const lagUsMin = 300_000;

export function readForTimeline(props: CaptionProps): Captions {
	const { keys, hints } = readQuorum(props);
	const stranded = findCartsWithoutQuorum(props);
	const settled = new Set(
		selectFacts(props, itemAdded).flatMap(({ key, atUs }) => (props.atUs - atUs >= lagUsMin ? [key] : [])),
	);
	const countOverdue = ({ replicas, items }: KeyReplicas, node: number): number => {
		const held = new Set(
			replicas.find((replica) => replica.node === node)?.versions.flatMap((version) => version.items),
		);
		return items.filter((item) => settled.has(item) && !held.has(item)).length;
	};
	const byNode = captionEach(listMembers(props, storeService), ({ node, name }) => {
		const cart = stranded.get(node);
		if (cart !== undefined) return bad(labels.noQuorum(cart));
		const own = keys.filter(({ replicas }) => replicas.some((replica) => replica.node === node));
		const overdueCount = own.reduce((sum, key) => sum + countOverdue(key, node), 0);
		if (overdueCount > 0) return warning(labels.missing(overdueCount));
		const hintCount = hints.filter((hint) => hint.node === name).length;
		if (hintCount > 0) return plain(labels.hints(hintCount));
		const count = labels.keys(own.length);
		const isNamed = own.length === 1 || own.length === 2;
		return isNamed ? plain(labels.namedKeys(own.map(({ key }) => key))) : plain(count);
	});
	return { byNode };
}
