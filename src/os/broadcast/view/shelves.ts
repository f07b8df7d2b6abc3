/** The latest posts, in the same slots on every member: delivered or held up. One in transit leaves a gap. Pure. */

import { parsePost } from "../../../shared/events/recorded-texts.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { latestByNode, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import { placeOnEach } from "../../../shared/view/node-shelves.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { Shelf, Token } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { messagePosted } from "../fact-names.ts";
import type { Receiver } from "./model.ts";
import { broadcastShelfStrings as labels } from "./strings.ts";

const shelf = "posts";
const postsMax = 6;
/** Keeps the tokens narrow in a long run. */
const numberMax = 99;

type Posted = TypedEntry<typeof messagePosted>;
type Look = Pick<Token, "state" | "hue" | "legend">;

const looks = {
	delivered: { state: "held", legend: labels.legend.delivered },
	early: { state: "bad", legend: labels.legend.early },
	cutOff: { state: "missing", legend: labels.legend.cutOff },
	heldUp: { state: "pending", hue: 1, legend: labels.legend.heldUp },
} satisfies Record<string, Look>;

export function outline(plan: Plan): ServiceOutline {
	return {
		shelves: placeOnEach(shelf, nodesWith(plan, "broadcast"), {
			slots: postsMax,
			showsGaps: true,
			sample: labels.question(numberMax),
			noun: labels.noun,
		}),
	};
}

/** Posts are numbered back from the senders' totals, so that the numbers stay when old facts are evicted. */
function labelLatest(posts: readonly Posted[]): readonly { readonly post: Posted; readonly text: string }[] {
	const total = [...latestByNode(posts).values()].reduce((sum, { value }) => sum + value.number, 0);
	return posts.slice(-postsMax).map((post, position, { length }) => {
		const number = ((total - length + position) % numberMax) + 1;
		return { post, text: parsePost(post.value.text).isAnswer ? labels.answer(number) : labels.question(number) };
	});
}

export function readShelves(props: CaptionProps, receivers: readonly Receiver[]): readonly Shelf[] {
	const posts = selectFacts(props, messagePosted);
	const latest = labelLatest(posts);
	const isSeparated = findSeparations(props);
	const isCausal = readString(instancesOf(props.plan, "broadcast")[0]?.config, "order", "causal") === "causal";
	return receivers
		.filter(({ isAlive }) => isAlive)
		.map(({ node, deliveries }) => {
			const byId = new Map(deliveries.map((delivery) => [delivery.id, delivery]));
			const undelivered = posts.filter(({ key }) => !byId.has(key));
			const lookOf = (post: Posted): Look | null => {
				const delivery = byId.get(post.key);
				if (delivery?.missingCause) return looks.early;
				if (delivery !== undefined) return looks.delivered;
				if (isSeparated(post.node, node)) return looks.cutOff;
				return isCausal && undelivered.some((other) => isCauseOf(other, post)) ? looks.heldUp : null;
			};
			const tokens = latest.flatMap(({ post, text }, slot): Token | readonly Token[] => {
				const look = lookOf(post);
				if (look === null) return [];
				const description = labels.describe(post.value.text, props.plan.nodes[post.node]?.name ?? "", look.legend);
				return { slot, text, ...look, description, event: byId.get(post.key)?.eventIndex ?? post.index };
			});
			return { place: placeId(shelf, node), tokens };
		});
}

const isCauseOf = ({ index, value }: Posted, later: Posted): boolean =>
	index < later.index && value.number <= (later.value.vector[value.sender] ?? 0);
