/** UI strings for free play, and for the way between it and a lab's scenario. */
import { formatShortDuration } from "../../../../shared/time-text.ts";

const namedNodesMax = 3;

function anyOf(nodes: readonly string[]): string {
	const named = nodes.length > namedNodesMax ? [...nodes.slice(0, 1), "another node of its kind"] : nodes;
	return new Intl.ListFormat("en-GB", { type: "disjunction" }).format(named);
}

export const freePlayStrings = {
	title: "Free play",
	about: "The cluster keeps running, and only you cause faults.",
	start: "Start free play",
	startOf: (title: string) => `Free play: ${title}`,
	scenario: "Scenario",
	scenarioAbout: (durationUs: number) => `The lab plays its own script for ${formatShortDuration(durationUs)}.`,
	usualValues: "The scenario uses the lab’s usual settings, so it may end differently.",
	keptValues: "The scenario keeps your changes but resets the other settings, so it may end differently.",
	playScenario: "Play the scenario",
	playScenarioOf: (title: string) => `Play the scenario of ${title}`,
	mode: "Kind of run",
	onlyScenario: "This variant changes only the scenario, so it makes no difference in free play.",
	tryThis: "Try this",
	tryNext: "Try this next",
	allTried: "That was the last suggestion. Watch what happens, then repair the faults or try your own.",
	withheld: (fault: string) => `${fault}. When you have repaired that, the suggestions will continue.`,
	dismiss: "Dismiss the suggestion",
	showSuggestion: "Show the suggestion",
	paused: (us: number) => `Paused, because you have done nothing for ${formatShortDuration(us)} of simulation time.`,
	keepRunning: "Keep running",
	actionAt: (node: string) => `Asks ${node}`,
	noNodeFor: (title: string, nodes: readonly string[]) => `“${title}” needs ${anyOf(nodes)} to be running`,
	ended: "The run has ended. Go back in time, or try this in free play.",
	beyondEnd: "The scenario had ended, so its clients may have stopped.",
	beyondEndAdvice: "In free play, work keeps coming.",
	stopped: "Stopped",
	batchesUseScenario: "These runs play the lab's scenario, because free play has no end.",
	previousSaved: "Your previous run is saved in your list of sessions.",
	replyTo: (name: string) => `${name} reply`,
	/** Labels of the messages whose names do not explain them. */
	messages: new Map([["pre-vote", "pre-vote: could I win?"]]),
	timerLeft: (name: string, leftUs: number) => `${name} in ${formatShortDuration(leftUs)}`,
} as const;
