/**
 * The names of the visualisations that a lesson can request with `::show{view=...}`. A renderer test checks that this
 * list matches the implemented views. Pure.
 */

/** Views made specifically for lessons, separated by spaces. */
const lessonOnlyViews =
	"broadcast carts clocks commit coupling deadlock drives elections files gossip membership mutual-exclusion pair processes quorum-store raft shell snapshot streaming tickets";
/** Simulated services whose general-purpose view can also be shown in a lesson, separated by spaces. */
const serviceViews =
	"audience cart-server coupling-box coupling-lead drives-coordinator edge files-blocks jobs logical-clocks name-service player search search-server shoppers store ticket-client time-sync";

export const lessonViews: readonly string[] = [
	"topology",
	"timeline",
	...lessonOnlyViews.split(" "),
	...serviceViews.split(" "),
];
