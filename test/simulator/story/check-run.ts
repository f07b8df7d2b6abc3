/** Asks a run for the stories of all its failures and of a few requests, and checks each. */
import type { CheckVerdict } from "../../../src/core/checks/check-fold.ts";
import type { Story, StorySubject } from "../../../src/shared/story/story.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { storyLines, type ToldRun } from "../../support/runs/told-run.ts";
import { checkStory } from "./check-story.ts";
import { type Claims, falseClaims } from "./oracles/oracle.ts";
import { arrivalUs, RunTruth } from "./run-truth.ts";

export interface CheckedStory {
	/** "the outage from 8130000 µs" */
	readonly about: string;
	readonly story: Story | null;
	/** Empty if it is true. */
	readonly problems: readonly string[];
}

interface Question {
	readonly about: string;
	readonly subject: StorySubject;
	readonly displayedUs: number;
	readonly verdict?: CheckVerdict;
	/** That the story is about its subject. */
	claimsOf(story: Story): Claims;
}

/** A user asks this long after the status sentence has changed. */
const reactionUs = 700_000;
/** The last messages of a story may arrive after its failure has ended. */
const settlingUs = 0.25 * usPerSecond;

const startUsOf = ({ arrows, atUs }: Story): number => arrows[0]?.sentUs ?? atUs;

function outageQuestions(run: ToldRun, displayedUs: number): readonly Question[] {
	return run.outagesAt(displayedUs).map(({ fromUs, endUs, badUnits }) => {
		// A request that began during the outage can fail after its end.
		const lastUs = badUnits.reduce((us, unit) => Math.max(us, unit.endUs), endUs ?? displayedUs);
		return {
			about: `the outage from ${fromUs} µs, asked at ${displayedUs} µs`,
			subject: { kind: "outage", fromUs },
			displayedUs,
			claimsOf: (story) => ({
				"it has a reason": story.reasons.length > 0,
				"it is drawn after the outage began": story.atUs >= fromUs,
				[`it begins before the outage ends at ${endUs} µs`]: startUsOf(story) <= (endUs ?? displayedUs),
				[`it is drawn by ${lastUs} µs, when the last bad request ends`]: story.atUs <= lastUs + settlingUs,
			}),
		};
	});
}

/** Each outage while it lasts, as a live run shows it. */
function liveQuestions(run: ToldRun): readonly Question[] {
	return run.outagesAt(run.untilUs).flatMap(({ noticedUs, endUs }) => {
		const halfUs = Math.floor(((endUs ?? run.untilUs) - noticedUs) / 2);
		return outageQuestions(run, noticedUs + Math.max(0, Math.min(reactionUs, halfUs))).slice(-1);
	});
}

function checkQuestions(run: ToldRun): readonly Question[] {
	const failed = run.verdicts.filter(({ result }) => result === "failed");
	return failed.map((verdict) => {
		const timesUs = verdict.evidence.map(({ atUs }) => atUs);
		return {
			about: `the check ${verdict.id}`,
			subject: { kind: "check", check: verdict.id },
			displayedUs: run.untilUs,
			verdict,
			claimsOf: (story) => ({
				"it has a reason": story.reasons.length > 0,
				[`it begins by the time of the check's evidence, ${timesUs}`]:
					timesUs.length === 0 || story.arrows.length === 0 || startUsOf(story) <= Math.max(...timesUs),
			}),
		};
	});
}

/** The first, the middle and the last. */
const spread = <Item>(items: readonly Item[]): readonly Item[] =>
	items.filter((_, at) => at === 0 || at === items.length >> 1 || at === items.length - 1);

function followingQuestions(run: ToldRun, truth: RunTruth): readonly Question[] {
	const displayedUs = run.untilUs;
	// A message of a node to itself is not drawn, so the first arrow of its request can follow the span that serves it.
	const selfCalls = new Set(
		truth.messages.flatMap((one) => (one.from === one.to ? `${one.to} ${arrivalUs(one)}` : [])),
	);
	const served = truth.events("spanFinished").filter(({ fields }) => fields.status === "ok");
	const requests = spread(served).map(
		({ node, fields, atUs }): Question => ({
			about: `span ${fields.spanSequence} of ${node}`,
			subject: { kind: "span", node: truth.names.indexOf(node), sequence: Number(fields.spanSequence) },
			displayedUs,
			claimsOf: (story) => ({
				"it is about a request": story.outcome !== "none",
				"it begins before the span ends":
					story.arrows.length === 0 || startUsOf(story) <= atUs || selfCalls.has(`${node} ${fields.startedUs}`),
				"it is drawn after the span began": story.atUs >= Number(fields.startedUs),
			}),
		}),
	);
	const messages = spread(truth.messages.filter(({ from, to }) => from !== to)).map(
		({ from, sequence, atUs }): Question => ({
			about: `message ${sequence} of ${from}`,
			subject: { kind: "message", from: truth.names.indexOf(from), sequence },
			displayedUs,
			claimsOf: (story) => ({
				"it has an arrow": story.arrows.length > 0,
				"it begins by the time of the message": startUsOf(story) <= atUs,
			}),
		}),
	);
	return [...requests, ...messages];
}

function ask(question: Question, run: ToldRun, truth: RunTruth): CheckedStory {
	const { about, subject, displayedUs, verdict = null } = question;
	const story = run.tell({ subject }, displayedUs);
	if (story === null) return { about, story, problems: ["it has no story"] };
	const claims = { "it is no later than the displayed time": story.atUs <= displayedUs, ...question.claimsOf(story) };
	return { about, story, problems: [...falseClaims("the story", claims), ...checkStory(story, verdict, truth)] };
}

export function checkFailures(run: ToldRun): readonly CheckedStory[] {
	const truth = new RunTruth(run);
	const questions = [...liveQuestions(run), ...outageQuestions(run, run.untilUs), ...checkQuestions(run)];
	return questions.map((question) => ask(question, run, truth));
}

export function checkFollowing(run: ToldRun): readonly CheckedStory[] {
	const truth = new RunTruth(run);
	return followingQuestions(run, truth).map((question) => ask(question, run, truth));
}

/** The false stories, each with its problems and its text. */
export function describeProblems(checked: readonly CheckedStory[], { plan }: ToldRun): readonly string[] {
	return checked
		.filter(({ problems }) => problems.length > 0)
		.flatMap(({ about, story, problems }) => [
			`  ${about}${story === null ? "" : `, drawn at ${story.atUs} µs`}`,
			...problems.map((problem) => `    ${problem}`),
			...(story === null ? [] : storyLines(story, plan)).map((line) => `      | ${line}`),
		]);
}
