/**
 * Makes up independent answers to two questions of the built-in lessons. All make the same points with the words of
 * the question and the lesson, and most prefer the same phrases.
 */
import type { Choices } from "./choices.ts";

/** Replaces each `{a|b}` with one of its options, innermost first. */
function expand(c: Choices, template: string): string {
	const expanded = template.replaceAll(/\{([^{}]*)\}/g, (_, options: string) => c.usual(...options.split("|")));
	return expanded === template
		? template
				.replaceAll(/ +/g, " ")
				.replaceAll(/ (?=[.,])/g, "")
				.trim()
		: expand(c, expanded);
}

const game = [
	"{Now the other players|The other players|Now everyone else|Now the people who stay|Their team mates} {complain|will complain|are unhappy|get annoyed}{, because|. The reason is that|, since|, as} {they have to wait|they must wait|the game waits|they are stuck} {60 seconds|a minute|a whole minute|much too long} {for someone who|for a player who|when somebody|if an opponent} {has left|really left|quits|has gone offline}.",
];

const splitBrain = [
	"{Split-brain {means that|is when|happens when|occurs if|is the situation where}|In a split-brain,|We speak of split-brain when} {two servers|both servers|the two nodes|the primary and the backup} {{cannot|can't|can no longer|are unable to} {reach|hear|see|talk to} each other|{miss|lose|stop receiving} each other's heartbeats|are {separated|cut off from each other} by a {partition|broken link|network fault}}{| although both still run| but are both alive| for some time}.",
	"{Each|Each one|Each server|Either side|Every node} {thinks|believes|assumes|concludes|decides} {that|} the other {one|server||side} {has crashed|is dead|is down|failed|is gone}{ and|, so it| and therefore|, and then it} {takes over|becomes the leader|acts as the primary|starts to serve clients|makes itself active}.",
	"{Then|Now|As a result|Because of this|From then on} {both|both of them|the two|two leaders} {write|accept writes|write to the disk|take orders|change the data} {at the same time||independently|without coordination|in parallel}{, so|, and| and|, which means that} {orders are lost|{they overwrite|one overwrites} {each other's|the other's|existing} {data|orders|records|changes}|the data {becomes inconsistent|diverges|gets corrupted|no longer matches}|some {updates|orders|writes} {disappear|get lost|vanish}}.",
	"{With a quorum,|A quorum {prevents this|fixes this|solves it|helps} because|If there is a quorum,|Using a quorum means that} {only the server {with|that has|that gets|holding} {a majority|the majority|more than half|two of three} {of the votes|of the nodes|} {may write|can write|is allowed to write|stays active|continues}|a {server|node} {needs|must collect|has to get} {a majority|most votes|enough votes} {before it writes|to write|to become leader|to go on}}.",
	"{|{There can only be one majority|Two majorities cannot exist at once|Only one side can have that many|Any two majorities overlap}{, so| and|, therefore} {the other {server|side|one} {stops|has to wait|refuses requests|steps down}|there is {never more than|at most|always just} one {writer|leader|primary}}.|The witness {breaks the tie|gives the deciding vote|votes for only one of them}.}",
];

const writerOf =
	(sentences: readonly string[]) =>
	(c: Choices): string =>
		expand(c, sentences.filter((_, index) => index === 0 || c.chance(0.9)).join(" "));

/** Remarks that some students add to either answer. */
const asides = [
	"{We saw this|I noticed it|This happened|You can see that} {in the lab|in the run|on the timeline|in my second try} {after the cut|at about {7|6|8} seconds|when the messages stopped|near the end}.",
	"{For example,|Imagine that|Say|Suppose} {a cable|the wifi|a router|a switch} {breaks|is unplugged|is overloaded|restarts} {for a minute|at night|during a sale|for a few seconds}.",
	"{The problem is that|Sadly|The hard part is that|In a real network} {nobody|no node|a program|you} {can never tell|cannot know|has no way to check} {whether|if} {silence means a crash|the rest is slow or dead|a message is just late}.",
	"{So|In my opinion|I think|Overall} {it is a trade-off|there is no perfect solution|one has to choose|the price is availability} {here|in practice|in such systems|}.",
];

/** @param ratio the chance of each remark, and of a typing error in each tenth long word */
export function withOwnWords(c: Choices, text: string, ratio: number): string {
	const remarks = asides.map((aside) => c.maybe(ratio, aside));
	return expand(c, [text, ...c.shuffled(remarks)].join(" ")).replaceAll(/\w{5,}/g, (word) => {
		const position = 1 + Math.floor(c.ratio() * (word.length - 1));
		return c.chance(ratio / 10) ? word.slice(0, position) + word.slice(position + 1) : word;
	});
}

/** By the id of the question. `game` has a one-sentence answer. */
export const textWriters = { game: writerOf(game), "split-brain": writerOf(splitBrain) } as const;
