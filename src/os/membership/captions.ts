/** Captions for membership: what each running node thinks of the others. Pure. */

import { captionEach, warning } from "../../shared/view/captions.ts";
import type { Caption, CaptionProps, CaptionSource, Captions, ServiceConclusion } from "../../shared/view/view.ts";
import { lessonMembershipStrings as labels } from "./view/lesson-strings.ts";
import { type Member, membershipFacts, readMembers, summariseMembership } from "./view/model.ts";
import { outline, readShelves } from "./view/shelves.ts";
import { membershipCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

/** An opinion stands under its observer, because its subject may be down or paused, and then shows no caption. */
export function readForLesson(props: CaptionProps): Captions {
	const members = readMembers(props);
	const observers = members.filter(({ status, peerStates }) => status === "up" && peerStates.size > 0);
	return {
		byNode: new Map(observers.map((observer) => [observer.node, describeOpinion(observer, members)])),
		shelves: readShelves(props.plan, members, props.showsVerdicts !== false),
	};
}

function describeOpinion({ peerStates }: Member, members: readonly Member[]): Caption {
	const namesIn = (state: string): readonly string[] =>
		members.filter(({ node }) => peerStates.get(node)?.state === state).map(({ name }) => name);
	const dead = namesIn("dead");
	if (dead.length > 0) return { text: labels.dead(dead), tone: "bad" };
	const suspected = namesIn("suspected");
	return { text: suspected.length > 0 ? labels.suspects(suspected) : labels.allAlive, tone: "plain" };
}

function conclude(members: readonly Member[]): ServiceConclusion | undefined {
	const texts = membershipCaptionStrings;
	const {
		falselyDead,
		undetected: [crashed],
		suspicions,
	} = summariseMembership(members);
	if (falselyDead.length > 0) return { text: texts.falselyDead(falselyDead), isProblem: true };
	if (crashed !== undefined) return { text: texts.undetected(crashed.name, crashed.observerCount) };
	if (suspicions > 0) return { text: texts.suspicions(suspicions) };
	// Without a second running node, nobody could be suspected.
	return members.filter(({ status }) => status === "up").length > 1 ? { text: texts.calm } : undefined;
}

function read(props: CaptionProps): Captions {
	return { ...readForLesson(props), conclusion: conclude(readMembers(props)) };
}

/** A suspicion is short, and would vanish in a plain band. */
function readForTimeline(props: CaptionProps): Captions {
	const members = readMembers(props);
	const byNode = captionEach(members, (observer) => {
		if (observer.peerStates.size === 0) return null;
		const opinion = describeOpinion(observer, members);
		const hasDoubts = [...observer.peerStates.values()].some(({ state }) => state === "suspected");
		return hasDoubts ? warning(opinion.text) : opinion;
	});
	return { byNode, conclusion: conclude(members) };
}

export const captions: CaptionSource = {
	services: ["membership"],
	factNames: membershipFacts,
	outline,
	read,
	readForLesson,
	readForTimeline,
};
