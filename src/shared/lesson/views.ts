/** The valid values of `::show{view=...}`. A renderer test checks that this list matches the views that the page implements. Pure. */

/** Drawings made for lessons. */
const drawings =
	"broadcast carts clocks commit coupling deadlock drives elections files gossip membership mutual-exclusion pair quorum-store raft shell snapshot streaming tickets";
/** Services whose regular view, from the Explore screen, can be shown in a lesson. */
const services =
	"audience cart-server coupling-box coupling-lead drives-coordinator edge files-blocks jobs logical-clocks name-service player search search-server shoppers store ticket-client time-sync";

export const lessonViews: readonly string[] = ["topology", "timeline", ...drawings.split(" "), ...services.split(" ")];
