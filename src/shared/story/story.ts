/**
 * The story of a failure, or of any request: its messages as numbered arrows, the reason of the node where it got stuck,
 * and a few sentences. The window, `quorate why` and the exports all show this. Plain data.
 */
import { count, type Infer, index, list, nodeIndex, text, timeUs, z } from "../encoding/schema.ts";
import { dropReasons } from "../events/event-schema.ts";

export const storyLimits = {
	numberedArrows: 8,
	/** With the replies, which need no number. */
	arrows: 14,
	sentences: 3,
	reasons: 2,
	notes: 12,
	obstacles: 16,
	peers: 1_024,
	labelChars: 40,
	sentenceChars: 400,
} as const;

const label = text(storyLimits.labelChars);
const sentence = text(storyLimits.sentenceChars);
const number = z.int().min(1).max(storyLimits.sentences);
/** A safety failure has two requests, which are drawn in two colours. All other stories have only the first. */
const strand = z.union([z.literal(0), z.literal(1)]);

const storyArrow = z.strictObject({
	/** That of its sentence. Null for a reply that directly follows its call. */
	number: number.nullable(),
	/** `refusal` is a reply that reports an error. `wait` is no message: `from` waits for `to`. */
	kind: z.enum(["message", "reply", "refusal", "wait"]),
	strand,
	from: nodeIndex,
	to: nodeIndex,
	label,
	/** It stands for this many equal messages with the same fate: repeats, or a wide fan-out. */
	count,
	/** The other nodes that those messages go to, or that their replies come from. */
	peers: list(nodeIndex, storyLimits.peers),
	/** Log index of its send event; null for a wait. */
	index: index.nullable(),
	sentUs: timeUs,
	/** When it arrived or was lost; null if it had not by the story's time. */
	endUs: timeUs.nullable(),
	/** `held` by a link. A wait counts as `delivered`. */
	fate: z.enum(["delivered", "lost", "held", "inTransit"]),
	loss: z.enum(dropReasons).nullable(),
});
export type StoryArrow = Infer<typeof storyArrow>;

const storyReason = z.strictObject({
	/** Names the rule that gave it, such as `raft.tooFewVotes`. */
	code: text(100),
	/** It says only what the path shows, because no service had a reason. */
	isGeneral: z.boolean(),
	node: nodeIndex,
	/** The bubble's first line, with its punctuation: "server-4 cannot be leader:" */
	headline: sentence,
	/** The rest of the sentence, or empty: "it has 2 votes and needs 3." */
	detail: sentence,
});
export type StoryReason = Infer<typeof storyReason>;

const storySentence = z.strictObject({
	text: sentence,
	/** Its position, from 1. */
	number,
	strand,
	/** Its last numbered arrow is a refusal. */
	isRefusal: z.boolean(),
});
export type StorySentence = Infer<typeof storySentence>;

/** What a story is about. */
export const storySubject = z.discriminatedUnion("kind", [
	/** The outage, or the time without service, that began at `fromUs`. `work` selects a kind by its plural noun. */
	z.strictObject({ kind: z.literal("outage"), fromUs: timeUs, work: sentence.optional() }),
	z.strictObject({ kind: z.literal("check"), check: text(1_024) }),
	/** The request whose span has this node and number. A trace has those of its root span. */
	z.strictObject({ kind: z.literal("span"), node: nodeIndex, sequence: count }),
	/** The request that a message belongs to, or else the message with its reply. */
	z.strictObject({ kind: z.literal("message"), from: nodeIndex, sequence: count }),
	/** The request that the node began for the first `ask` from this time on. */
	z.strictObject({ kind: z.literal("ask"), node: nodeIndex, fromUs: timeUs }),
]);
export type StorySubject = Infer<typeof storySubject>;

export const story = z.strictObject({
	/** "Why this write is stuck", "How this visit was served" */
	title: sentence,
	/** `waiting`: the request had not ended by the time that was asked about. `none`: the story has no request. */
	outcome: z.enum(["served", "failed", "waiting", "none"]),
	/** The cluster is drawn as it was at this time, and the sentences are in its present tense. */
	atUs: timeUs,
	/** In the order of their sending. */
	arrows: list(storyArrow, storyLimits.arrows),
	/** The main one first. None for a request that worked. */
	reasons: list(storyReason, storyLimits.reasons),
	sentences: list(storySentence, storyLimits.sentences),
	/** A few words under a node's name, such as "not tried". Nodes with no arrow, reason or note are faded. */
	notes: list(z.strictObject({ node: nodeIndex, text: label }), storyLimits.notes),
	/** The plural noun of its request's kind of work; null if it has none. */
	work: sentence.nullable(),
	/** The commands of the faults that stop one of its arrows. */
	obstacles: list(z.strictObject({ atUs: timeUs, line: text(65_536) }), storyLimits.obstacles),
	/** The latest request of the same kind that worked before this one; null if there is none. */
	worked: storySubject.nullable(),
});
export type Story = Infer<typeof story>;

export const reasonText = ({ headline, detail }: Pick<StoryReason, "headline" | "detail">): string =>
	detail === "" ? headline : `${headline} ${detail}`;
