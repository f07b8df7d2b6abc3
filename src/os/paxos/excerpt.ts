/** The two ballots that show how Paxos works: one chooses a value, and a later proposer finds it. Pure. */
import { groupBy } from "../../shared/group-by.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { ExcerptScene } from "../../shared/story/storyteller.ts";
import { fieldsOf, upTo } from "../common/story.ts";
import { acceptorService, majorityOf } from "./fact-names.ts";
import { acceptMessage, prepareMessage } from "./protocol.ts";

/** The calls that a proposer sends at once. */
type Phase = readonly LoggedMessage[];

const firstOf = (phase: Phase): LoggedMessage => phase[0] as LoggedMessage;
const proposalOf = (phase: Phase) => fieldsOf(firstOf(phase));
const repliesTo = (phase: Phase): readonly LoggedMessage[] => phase.flatMap(({ reply }) => reply ?? []);

function phasesOf({ log, untilUs }: ExcerptScene, name: string): readonly Phase[] {
	const calls = log.messages(upTo(untilUs), name).filter(({ isReply }) => !isReply);
	return groupBy(calls, ({ from, atUs }) => `${from} ${atUs}`);
}

/** The successful ballots around a change of the value, or else around the first change of proposer after a fault. */
export function excerptBallots(scene: ExcerptScene): readonly (readonly LoggedMessage[])[] {
	const acceptors = scene.plan.nodes.filter(({ services }) => services.some((one) => one.service === acceptorService));
	const successes = phasesOf(scene, acceptMessage).filter(
		(phase) => phase.filter(({ reply }) => fieldsOf(reply).granted === true).length >= majorityOf(acceptors.length),
	);
	const pairs = successes.slice(1).map((later, previous) => [successes[previous] as Phase, later] as const);
	const pair =
		pairs.find(([a, b]) => proposalOf(a).value !== proposalOf(b).value) ??
		pairs.find(([a, b]) => firstOf(a).from !== firstOf(b).from && firstOf(b).atUs >= (scene.faultUs ?? 0));
	if (pair === undefined) return [];
	const [earlier, later] = pair;
	const prepares = phasesOf(scene, prepareMessage);
	const prepareOf = (accept: Phase): Phase =>
		prepares.findLast(
			(phase) => firstOf(phase).index < firstOf(accept).index && proposalOf(phase).ballot === proposalOf(accept).ballot,
		) ?? [];
	const opening = [...prepareOf(earlier), ...repliesTo(prepareOf(earlier))];
	return [earlier, repliesTo(prepareOf(later)), later, prepareOf(later), repliesTo(earlier), repliesTo(later), opening];
}
