/** What members publish about a rumour. The invariant, the view and lessons read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The rumour starts. The value is the number of members. */
export const rumourStarted = factName("gossip.started", is.number);

/** A member has learned the rumour. The value is the round. */
export const rumourLearned = factName("gossip.learned", is.number);

/** The expected numbers, published at the start. */
export const spreadExpected = factName("gossip.expected", {
	mode: is.literal("push", "pull", "push-pull"),
	roundUs: is.number,
	interest: is.number,
	members: is.number,
	/** Number of members that know the rumour, by round. */
	knowing: is.list(is.number),
	/** Number of rounds until all know it, with push. */
	pushRounds: is.number,
});

/** With `endless`: a member has learned one of several rumours, or has forgotten it because of its age. */
export const rumourKnown = factName(
	"gossip.knows",
	is.union(
		{
			key: is.string,
			origin: is.string,
			/** On the origin's wall clock. */
			startedUs: is.number,
			/** The rumour's age when the member learned it. */
			round: is.number,
			roundUs: is.number,
		},
		{ key: is.string, gone: is.literal(true) },
	),
);

/** The fields of `inspect()` that stories read. Endless gossip has none of them. */
export const memberInspection = { knows: is.boolean, interested: is.boolean };
