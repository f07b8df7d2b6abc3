/** Why a failure outlasts a repaired fault: a message that the fault destroyed is never sent again. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Passage, Scene } from "../../shared/story/storyteller.ts";
import type { RunContext } from "./request-choice.ts";

/** @param drawn the messages of the story */
export function finalLossPassages(
	scene: Scene,
	drawn: readonly LoggedMessage[],
	{ log }: RunContext,
): readonly Passage[] {
	const { request, check, stuckUs, untilUs } = scene;
	// Otherwise the message may simply not have been due any more.
	const isStalled = request === null ? check?.evidence === null : request.endUs === null;
	const isRepaired = (message: LoggedMessage): boolean =>
		log.stopOf(message.to, stuckUs) === null && log.obstacleOf(message, stuckUs) === null;
	const lost = drawn.findLast(
		(message) => ["cut", "noRoute", "partition", "nodeDown"].includes(message.loss ?? "") && isRepaired(message),
	);
	if (!isStalled || lost === undefined || log.stopOf(lost.from, stuckUs) !== null) return [];
	const { from, to, name, index } = lost;
	const { truncationCount } = log;
	const later = log.messages({ fromUs: lost.atUs, toUs: untilUs }, name);
	const isRepeated = later.some((one) => one.index > index && one.from === from && one.to === to);
	if (isRepeated || log.truncationCount > truncationCount) return [];
	return [{ text: `After the repair, ${from} does not send the lost message to ${to} again.` }];
}
