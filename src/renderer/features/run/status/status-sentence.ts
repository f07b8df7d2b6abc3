/** Words a situation in one line: a headline, the faults, and one finding. It names no cause. Pure. */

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
	const { verdict, failedChecks, concerns, lostQuorum, ending } = situation;
	const isUnsafe = failedChecks.some(({ isSafety }) => isSafety);
	if (verdict.kind === "outage" && verdict.outage.state === "partlyWorking")
		return { tone: isUnsafe ? "bad" : "warning", headline: headlines.partlyWorking };
	if (verdict.kind === "outage" || verdict.kind === "blocked") return { tone: "bad", headline: headlines.notWorking };
	if (isUnsafe) return { tone: "bad", headline: headlines.checkFailed };
	if (verdict.kind === "starting") return { tone: "quiet", headline: headlines.starting };
	const isTroubled = concerns.length > 0 || lostQuorum !== null || verdict.kind === "unreadable";
	const isUnused = situation.user?.hasBegun === false && situation.faultCount === 0 && ending === null;
	if (isUnused && !isTroubled) return { tone: "quiet", headline: labels.ready.headline };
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

/** Findings for which the faults are shortened or left out, the most important first. */
function urgentFindings({ verdict, failedChecks, lostQuorum, concerns, ending }: Situation): readonly string[] {
	const violations = failedChecks.filter(({ isSafety }) => isSafety).map(({ happened }) => happened);
	const unsafe = violations.length === 0 ? [] : [...violations, labels.violation];
	const quorum = lostQuorum === null ? [] : [lostQuorum];
	// The finding must match the headline.
	if (verdict.kind === "blocked" || verdict.kind === "outage") return [...quorum, ...unsafe];
	if (verdict.kind === "starting" || verdict.kind === "unreadable") return unsafe;
	const result = ending !== null && failedChecks.length > 0 ? [labels.checksFailed(failedChecks.length)] : [];
	return [...unsafe, ...quorum, ...concerns, ...result];
}

/** Findings that are given only if there is room beside the faults. */
function otherFindings({ verdict, conclusion, concerns, ending, faultCount }: Situation): readonly string[] {
	const work = describeWork(verdict);
	// Good news from the service would seem to contradict these.
	if (verdict.kind === "outage" || verdict.kind === "blocked") return [...concerns, work];
	if (verdict.kind === "starting" || verdict.kind === "unreadable") return [work];
	if (ending === "passed") return [labels.checksPassed];
	const isFiller = faultCount > 0 && (verdict.kind === "checking" || verdict.kind === "unmeasured");
	return [...(conclusion === null ? [] : [conclusion]), ...(isFiller ? [] : [work])];
}

const faultWordings = ({ faults, faultCount }: Situation): readonly string[] =>
	faultCount === 0 ? [] : [...faults, labels.faultCount(faultCount)];

/** A node that is starting again is still missing from a quorum, so the numbers add up only if it is counted too. */
function restartDrafts({ verdict, lostQuorum, faultsWithRestarts }: Situation): readonly Draft[] {
	if (lostQuorum === null || (verdict.kind !== "blocked" && verdict.kind !== "outage")) return [];
	return faultsWithRestarts.map((fault) => [fault, lostQuorum]);
}

/** What a user at a terminal has noticed. It comes before the faults if it is a failure, and otherwise after them. */
function userDrafts(situation: Situation): readonly Draft[] {
	const { user, verdict, faultCount, ending } = situation;
	if (user === null || verdict.kind === "blocked" || verdict.kind === "starting") return [];
	const faults = faultWordings(situation);
	if (verdict.kind === "outage") {
		const { symptom } = verdict.outage;
		const sequels = faultCount === 0 ? [labels.noFault] : faults;
		return [...sequels.map((sequel) => [symptom, sequel]), [symptom]];
	}
	if (urgentFindings(situation).length > 0 || ending === "passed") return [];
	if (faultCount === 0) return [[user.text]];
	const findings = user.reaction === null ? [] : [`${user.reaction}, and ${user.text}`, user.reaction];
	return [...findings, user.text].flatMap((finding) => faults.map((fault) => [fault, finding]));
}

/** In order of preference. */
function draftsOf(situation: Situation): readonly Draft[] {
	const faults: readonly Draft[] = [...faultWordings(situation).map((wording) => [wording]), []];
	const others = otherFindings(situation);
	// Directly after “Check failed:”, a fault would read as the check's finding.
	const isFindingFirst = headingOf(situation).headline === headlines.checkFailed;
	const withFaults = (finding: string): readonly Draft[] =>
		faults.map((fault) => (isFindingFirst ? [finding, ...fault] : [...fault, finding]));
	return [
		...userDrafts(situation),
		...restartDrafts(situation),
		...urgentFindings(situation).flatMap(withFaults),
		...faults.flatMap((fault) => [...others.map((finding) => [...fault, finding]), fault]),
	].filter((draft) => draft.length > 0);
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
	const { verdict, lostQuorum } = situation;
	const text = toText(draftsOf(situation).find(fits) ?? [describeWork(verdict)], plan);
	const violation = headline === headlines.checkFailed ? labels.violation : null;
	const [[faults] = faultWordings(situation)] = restartDrafts(situation);
	const symptom = user !== null && verdict.kind === "outage" ? verdict.outage.symptom : null;
	const news = [violation, symptom, faults, lostQuorum].flatMap((clause) => clause ?? []);
	return { tone, headline, text, announcement: news.length === 0 ? headline : `${headline}: ${toText(news, plan)}` };
}
