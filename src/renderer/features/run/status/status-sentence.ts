/**
 * Words a situation in one line: a headline, one finding, and the faults. It names a fault as a cause only after the
 * experiments, or for a lost quorum, which needs none. Pure.
 */

import { capitalise } from "../../../../shared/check/check-sentence.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import type { Situation, Verdict } from "./situation.ts";

const labels = strings.runStatus;
const { headlines } = labels;
/** With the headline. */
const wordsMax = 15;
/** A sentence about a user also says what was hidden from them. */
const userWordsMax = 20;
/** One line beside the button, in a window of 1024 px. */
const charsMax = 88;
/** Without a failure, there is no button. */
const charsMaxWithoutButton = 96;

export interface StatusSentence {
	readonly tone: "quiet" | "good" | "warning" | "bad";
	readonly headline: string;
	/** Follows the headline and a colon. */
	readonly text: string;
	/** For screen readers. It lacks the conclusion, whose numbers can change all the time. */
	readonly announcement: string;
}

/** The clauses of one possible sentence. */
type Draft = readonly string[];

function headingOf(situation: Situation): Pick<StatusSentence, "tone" | "headline"> {
	const { verdict, failedChecks, concerns, lostQuorum, ending, user, faultCount } = situation;
	const isUnsafe = failedChecks.some(({ isSafety }) => isSafety);
	if (verdict.kind === "outage" && verdict.outage.state === "partlyWorking")
		return { tone: isUnsafe ? "bad" : "warning", headline: headlines.partlyWorking };
	if (verdict.kind === "outage" || verdict.kind === "blocked") return { tone: "bad", headline: headlines.notWorking };
	if (isUnsafe) return { tone: "bad", headline: headlines.checkFailed };
	if (verdict.kind === "starting") return { tone: "quiet", headline: headlines.starting };
	const isTroubled = concerns.length > 0 || lostQuorum !== null || verdict.kind === "unreadable";
	const awaitsUser = user?.hasBegun === false || verdict.kind === "repaired";
	if (awaitsUser && faultCount === 0 && ending === null && !isTroubled)
		return { tone: "quiet", headline: labels.ready.headline };
	if (verdict.kind === "working")
		return isTroubled
			? { tone: "warning", headline: headlines.unhealthy }
			: { tone: "good", headline: headlines.working };
	return { tone: isTroubled ? "warning" : "quiet", headline: ending === null ? headlines.neutral : headlines.finished };
}

/** What the work shows, for a service that has nothing better to say. */
function describeWork(verdict: Verdict): string {
	switch (verdict.kind) {
		case "checking":
		case "unreadable":
		case "unmeasured":
		case "blocked":
		case "repaired":
			return labels.work[verdict.kind];
		case "starting":
			return verdict.obstacle === null ? labels.work.booting : labels.work.notYet(verdict.obstacle);
		case "outage":
			return verdict.outage.symptom;
		case "unserved":
		case "untested":
		case "idle":
		case "working":
			return labels.work[verdict.kind](verdict.noun);
	}
}

const faultCountOf = ({ faultCount }: Situation): readonly string[] =>
	faultCount === 0 ? [] : [labels.faultCount(faultCount)];

const faultWordings = (situation: Situation): readonly string[] =>
	situation.faultCount === 0 ? [] : [...situation.faults, ...faultCountOf(situation)];

/** Beside trouble, a fault reads as its cause. A clause for causes and harmless faults alike would misplace one kind. */
function faultAsides(situation: Situation): readonly string[] {
	const { blame, faults, faultCount } = situation;
	if (blame === "all") return faultWordings(situation);
	return [...(blame === "none" && faultCount > 0 ? faults.map(labels.meanwhile) : []), ...faultCountOf(situation)];
}

/** The trouble with as much about the faults as there is room for. */
const troubleDrafts = (situation: Situation, ...trouble: Draft): readonly Draft[] => [
	...faultAsides(situation).map((aside) => [...trouble, aside]),
	trouble,
];

function quorumDrafts(situation: Situation): readonly Draft[] {
	const { lostQuorum, quorumFaults } = situation;
	if (lostQuorum === null) return [];
	return [...quorumFaults.map((faults) => [faults, lostQuorum]), ...troubleDrafts(situation, lostQuorum)];
}

/** For what is wrong, the most important first. The finding must match the headline. */
function urgentDrafts(situation: Situation): readonly Draft[] {
	const { verdict, failedChecks, concerns, ending } = situation;
	const about = (findings: readonly string[]): readonly Draft[] =>
		findings.flatMap((finding) => troubleDrafts(situation, finding));
	const violations = failedChecks.filter(({ isSafety }) => isSafety).map(({ happened }) => happened);
	const unsafe = violations.length === 0 ? [] : about([...violations, labels.violation]);
	if (verdict.kind === "blocked" || verdict.kind === "outage") {
		const symptom = describeWork(verdict);
		const explained = concerns.flatMap((concern) => troubleDrafts(situation, symptom, concern));
		return [...quorumDrafts(situation), ...unsafe, ...explained, ...about([symptom])];
	}
	if (verdict.kind === "starting" || verdict.kind === "unreadable") return unsafe;
	const result = ending !== null && failedChecks.length > 0 ? [labels.checksFailed(failedChecks.length)] : [];
	return [...unsafe, ...quorumDrafts(situation), ...about([...concerns, ...result])];
}

/** Findings that are given only if there is room beside the faults. */
function otherFindings({ verdict, conclusion, ending, faultCount }: Situation): readonly string[] {
	const work = describeWork(verdict);
	// Good news from the service would seem to contradict this.
	if (verdict.kind === "starting") return [work];
	if (ending === "passed") return [labels.checksPassed];
	const isFiller = faultCount > 0 && (verdict.kind === "checking" || verdict.kind === "unmeasured");
	return [...(conclusion === null ? [] : [conclusion]), ...(isFiller ? [] : [work])];
}

/** While nothing is wrong, the faults are the news. */
function calmDrafts(situation: Situation): readonly Draft[] {
	const { verdict, concerns } = situation;
	// The concern itself was too long.
	if (concerns.length > 0 || verdict.kind === "unreadable") return troubleDrafts(situation, describeWork(verdict));
	const lack = ["starting", "unserved", "idle"].includes(verdict.kind) ? describeWork(verdict) : null;
	const asides = [...faultAsides(situation).map((aside) => [aside]), []];
	return [...faultWordings(situation).map((wording) => [wording]), []].flatMap((fault, position) => [
		...otherFindings(situation).map((finding) =>
			finding === lack ? [finding, ...(asides[position] ?? [])] : [...fault, finding],
		),
		fault,
	]);
}

/** What a user at a terminal has noticed. It comes before the faults if it is a failure, and otherwise after them. */
function userDrafts(situation: Situation): readonly Draft[] {
	const { user, verdict, faultCount, quorumFaults, ending } = situation;
	if (user === null || verdict.kind === "blocked" || verdict.kind === "starting") return [];
	if (verdict.kind === "outage") {
		const { symptom } = verdict.outage;
		const sequels = faultCount === 0 ? [labels.noFault] : quorumFaults.slice(0, 1);
		const explained = sequels.map((sequel) => [symptom, sequel]);
		return [...explained, ...quorumDrafts(situation), ...troubleDrafts(situation, symptom)];
	}
	if (urgentDrafts(situation).length > 0 || ending === "passed") return [];
	if (verdict.kind === "repaired") {
		const faults = faultCount === 0 ? [labels.repaired] : faultWordings(situation);
		return faults.map((fault) => [fault, describeWork(verdict)]);
	}
	const news = faultCount === 0 ? user.backlog : (user.reaction ?? user.backlog);
	const findings = news === null ? [] : [`${news}, and ${user.text}`, news];
	if (faultCount === 0) return [...findings, user.text].map((finding) => [finding]);
	return [...findings, user.text].flatMap((finding) => faultWordings(situation).map((fault) => [fault, finding]));
}

/** In order of preference. */
function draftsOf(situation: Situation): readonly Draft[] {
	const { kind } = situation.verdict;
	const calm = kind === "outage" || kind === "blocked" ? [] : calmDrafts(situation);
	return [...userDrafts(situation), ...urgentDrafts(situation), ...calm].filter((draft) => draft.length > 0);
}

/** What screen readers are told besides the headline. */
function newsOf(situation: Situation, { tone, headline }: Pick<StatusSentence, "tone" | "headline">): Draft {
	const { verdict, lostQuorum, quorumFaults } = situation;
	const violation = headline === headlines.checkFailed ? labels.violation : null;
	const symptom = verdict.kind === "outage" ? verdict.outage.symptom : null;
	const [cause] = quorumFaults;
	const [faults] = tone === "bad" || tone === "warning" ? faultAsides(situation) : faultWordings(situation);
	const circumstances = cause === undefined ? [lostQuorum, faults] : [cause, lostQuorum];
	return [violation, symptom, ...circumstances].flatMap((clause) => clause ?? []);
}

/** The first clause follows a colon, and the name of a node keeps its case. */
function toText(draft: Draft, { nodes }: Plan): string {
	const startsWithName = (clause: string): boolean => {
		const [word] = clause.split(/[ ,'’]/, 1);
		return nodes.some(({ name }) => name === word);
	};
	return draft
		.map((clause, position) => `${position === 0 || startsWithName(clause) ? clause : capitalise(clause)}.`)
		.join(" ");
}

export function describeSituation(situation: Situation, plan: Plan): StatusSentence {
	const { tone, headline } = headingOf(situation);
	const { user, symptoms } = situation;
	const limits = {
		chars: user !== null && symptoms === null ? charsMaxWithoutButton : charsMax,
		words: user === null ? wordsMax : userWordsMax,
	};
	const fits = (draft: Draft): boolean => {
		const sentence = `${headline}: ${draft.join(". ")}.`;
		return sentence.length <= limits.chars && sentence.split(" ").length <= limits.words;
	};
	const text = toText(draftsOf(situation).find(fits) ?? [describeWork(situation.verdict)], plan);
	const news = newsOf(situation, { tone, headline });
	return { tone, headline, text, announcement: news.length === 0 ? headline : `${headline}: ${toText(news, plan)}` };
}
