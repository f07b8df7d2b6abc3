/** Tells what a member lacks to enter the critical section, and why two members are in it. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { ClusterState, Passage, Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { inspected, reasonAt, secondsBefore, silenceClause } from "../common/story.ts";
import { cycleReason, findBlockage, type Need, tellRecovery, waitsText } from "../common/wait-story.ts";
import { entryWanted, memberInspection } from "./fact-names.ts";
import { serviceName, waitSpan } from "./mutual-exclusion.ts";

const lookBackSeconds = 30;
const tokenMessage = "mutex.token";
const permissions = ["mutex.reply", "mutex.grant"];

const permissionOf: { readonly [algorithm: string]: string } = {
	central: "the coordinator's permission",
	"ricart-agrawala": "everyone's permission",
	maekawa: "every vote of its quorum",
};

const collisions = {
	tokens: { code: "mutex.twoTokens", means: "gets a token", detail: "each of them has a token." },
	quorums: {
		code: "mutex.splitQuorums",
		means: "has its quorum's votes",
		detail: "their quorums have no node in common.",
	},
	permissions: {
		code: "mutex.notDeferred",
		means: "asks, gets permission",
		detail: "each gave the other its permission, and neither made the other wait.",
	},
};

const memberIn = (state: ClusterState, node: string) =>
	inspected(state, { node, service: serviceName }, memberInspection);

function needsOf(node: string, members: readonly string[], state: ClusterState): readonly Need[] {
	const { state: own, coordinator, awaiting = [], quorum = [], votes = [] } = memberIn(state, node);
	if (own !== "waiting") return [];
	const nameOf = (member: number | string | undefined): string | null =>
		(typeof member === "number" && members[member]) || null;
	const unanswered = quorum.filter((member) => !votes.includes(member));
	return [coordinator, ...awaiting, ...unanswered].flatMap((member): Need | readonly Need[] => {
		const keeper = nameOf(member);
		if (keeper === null) return [];
		const { inside, voteOf } = memberIn(state, keeper);
		const holder = nameOf(inside ?? voteOf);
		if (holder === null || holder === node) return { keeper, holder: null, isHeld: false };
		return { keeper, holder, isHeld: memberIn(state, holder).votes?.some((voter) => voter === member) === true };
	});
}

/** The requests of a member's latest attempt, and the permissions that it has received since. */
function attemptOf(node: string, { log, stuckUs }: Scene) {
	const wanted = log.facts(secondsBefore(stuckUs, lookBackSeconds), entryWanted).findLast((fact) => fact.node === node);
	const messages = wanted === undefined ? [] : log.messages({ fromUs: wanted.atUs, toUs: stuckUs });
	return {
		requests: messages.filter(({ from, name }) => from === node && name === "mutex.request"),
		grants: messages.filter(({ to, name }) => to === node && permissions.includes(name)),
	};
}

const tokensOf = ({ log, stuckUs }: Scene): readonly LoggedMessage[] =>
	log.messages(secondsBefore(stuckUs, lookBackSeconds), tokenMessage);

function tellMissingToken(node: string, scene: Scene): Tale | null {
	const passes = tokensOf(scene).slice(-2);
	const pass = passes.at(-1);
	if (pass === undefined) return null;
	const isLost = pass.fate === "lost" && (pass.endUs ?? 0) <= scene.stuckUs;
	const silence = silenceClause(scene, pass, scene.stuckUs);
	if (!isLost && silence === null) return null;
	const [code, detail] = isLost
		? ["mutex.tokenLost", `but it was lost on its way from ${pass.from} to ${pass.to}.`]
		: ["mutex.tokenStuck", `but it was last sent to ${pass.to}, and ${silence}.`];
	return { reasons: [{ code, node, headline: `${node} needs the token,`, detail }], path: [{ messages: passes }] };
}

function tellWait(start: string, scene: Scene, state: ClusterState): Tale | null {
	const permission = permissionOf[String(memberIn(state, start).algorithm)];
	if (permission === undefined) return tellMissingToken(start, scene);
	const members = scene.nodesOf(serviceName);
	const blockage = findBlockage(scene, start, {
		atUs: scene.stuckUs,
		toKeeper: ["mutex.request", "mutex.release"],
		fromKeeper: permissions,
		needsOf: (node) => needsOf(node, members, state),
	});
	const { waits } = blockage;
	if (blockage.kind === "cycle") {
		const text = "Each of them needs a vote that the next one has, and none gives its votes back.";
		return { reasons: [cycleReason("mutex.cycle", waits)], path: [{ text, waits }] };
	}
	if (!("fault" in blockage)) return null;
	const { from: node, to } = blockage.last;
	const [code, need] =
		blockage.kind === "keeper"
			? ["mutex.permissionMissing", permission]
			: ["mutex.holderSilent", `a permission that ${to} still has`];
	const { requests, grants } = attemptOf(node, scene);
	const messages = blockage.kind === "keeper" ? [...requests, ...grants, ...blockage.messages] : blockage.messages;
	return {
		reasons: [{ code, node, headline: `${node} needs ${need},`, detail: `but ${blockage.fault}.` }],
		path: [{ messages }, { text: waitsText(waits), waits }],
	};
}

function tellCollision(node: string, scene: Scene, state: ClusterState): Tale | null {
	const isInside = (member: string): boolean => member !== node && memberIn(state, member).state === "inside";
	const other = scene.nodesOf(serviceName).find(isInside);
	if (other === undefined) return null;
	const pair = [other, node];
	const [first = {}, second = {}] = pair.map((member) => memberIn(state, member));
	const hasCommonVoter = first.quorum?.some((member) => second.quorum?.includes(member)) === true;
	const hasTokens = first.holdsToken === true && second.holdsToken === true;
	const hasSplitQuorums = first.quorum !== undefined && !hasCommonVoter;
	const cause = hasTokens ? collisions.tokens : hasSplitQuorums ? collisions.quorums : collisions.permissions;
	if (cause === collisions.permissions && first.algorithm !== "ricart-agrawala") return null;
	const path = pair.map((member, position): Passage => {
		const { requests, grants } = attemptOf(member, scene);
		const mutual = [...requests, ...grants].filter(({ from, to }) => pair.includes(from) && pair.includes(to));
		const token = tokensOf(scene)
			.filter(({ to }) => to === member)
			.slice(-1);
		const text = `${member} ${cause.means} and enters the critical section.`;
		return { text, messages: [...mutual, ...token], strand: position === 0 ? 0 : 1 };
	});
	const reasons = [reasonAt(node, cause.code, `${node} enters while ${other} is inside:`, cause.detail)];
	return { reasons, path, notes: pair.map((member) => ({ node: member, text: "inside" })) };
}

function* explain(scene: Scene): Telling<Tale | null> {
	const { check, request, stuckUs } = scene;
	if (check?.evidence && check.invariant === "mutex.oneAtATime")
		return tellCollision(check.evidence.node, scene, yield stuckUs);
	const asker = !check?.invariant && request?.span?.name === waitSpan ? request.span.node : null;
	if (asker === null && check?.invariant !== "mutex.everyoneEnters") return null;
	const state = yield stuckUs;
	const isWaiting = (node: string): boolean => memberIn(state, node).state === "waiting";
	const start = (asker === null ? scene.nodesOf(serviceName) : [asker]).find(isWaiting);
	if (start === undefined) return null;
	return tellRecovery(scene, state, { node: start, service: serviceName }) ?? tellWait(start, scene, state);
}

export const mutualExclusionStoryteller: Storyteller = {
	messages: {
		"mutex.request": () => ({ label: "may I enter?", phrase: "a request" }),
		"mutex.reply": () => ({ label: "yes", phrase: "its permission" }),
		"mutex.grant": () => ({ label: "yes", phrase: "its permission" }),
		"mutex.release": () => ({ label: "release", phrase: "a release" }),
		"mutex.failed": () => ({ label: "not yet", isRefusal: true }),
		"mutex.inquire": () => ({ label: "vote back?", phrase: "a request to return its vote" }),
		"mutex.yield": () => ({ label: "vote returned", phrase: "the vote back" }),
		[tokenMessage]: () => ({ label: "token", phrase: "the token" }),
	},
	answers: { "mutex.reply": "mutex.request", "mutex.grant": "mutex.request", "mutex.failed": "mutex.request" },
	explain,
};
