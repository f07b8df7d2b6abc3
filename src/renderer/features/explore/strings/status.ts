/** UI strings for the status sentence. Its clauses about work and faults come from the account of the run. */
import { pluralise } from "../../../../shared/plural.ts";

const withFaults = (word: string, faultCount: number): string =>
	faultCount === 0 ? word : `${word}, with ${pluralise(faultCount, "fault")}`;

export const statusStrings = {
	label: "Status",
	headlines: {
		checking: "Checking…",
		unknown: "Not known yet",
		starting: "Starting",
		running: (faultCount: number) => withFaults("Running", faultCount),
		finished: (faultCount: number) => withFaults("Finished", faultCount),
		passed: "Finished, and all checks passed",
		recoveredAt: (time: string) => `Recovered at ${time}`,
		working: (faultCount: number) => withFaults("Working", faultCount),
		recovered: (faultCount: number) => withFaults("Working again", faultCount),
		outage: "Outage",
		partlyWorking: "Partly working",
		notWorking: "Not working",
		since: (headline: string, time: string) => `${headline} since ${time}`,
		checksFailed: (count: number) => (count === 1 ? "Check failed" : `${count} checks failed`),
		recoveredAfterChecks: (count: number) => `Works again, but ${count === 1 ? "a check" : `${count} checks`} failed`,
		firstAt: (headline: string, count: number, time: string) =>
			`${headline}${count === 1 ? "" : ", the first"} at ${time}`,
	},
	unreadable: "the events of this run could not be read",
	booting: "nothing has happened yet",
	notYet: (clause: string) => `${clause} yet`,
	noSuccessSinceFault: (noun: string) => `no new ${noun} has succeeded since the last fault`,
	newFault: "a fault has just happened",
	noFailureYet: (noun: string) => `no ${noun} is overdue yet`,
	nothingMeasured: "no work has been measured so far",
	soFar: (counts: string) => `so far, ${counts}`,
	countsSince: (counts: string, time: string) => `since ${time}, ${counts}`,
	countsOfOutage: (counts: string, time: string) => `in the outage that began at ${time}, ${counts}`,
	firstWaiting: (noun: string) => `the first ${noun} is still waiting`,
	nothingSinceFault: "No new work has been served since the last fault.",
	lastServed: (time: string) => `Nothing has been served since ${time}.`,
	checkAlsoFailed: (happened: string) => `A check has failed: ${happened}.`,
	endedWithFailure: (happened: string) => `The run has ended, and a check failed: ${happened}.`,
	lastSuccess: (noun: string, time: string) => `The last successful ${noun} was at ${time}.`,
	lastFailure: (time: string) => `The last failure was at ${time}.`,
	lostEarlier: (counts: string) => `earlier, ${counts}`,
	manyActiveFaults: (count: number) => `${pluralise(count, "fault is", "faults are")} active.`,
	moreActiveFaults: (count: number) => `${pluralise(count, "more fault is", "more faults are")} active.`,
	because: (names: string) => `because of ${names}`,
	firstBecause: (names: string) => `at first because of ${names}`,
	nowBecause: (names: string) => `now because of ${names}`,
	together: (count: number) => `${count} faults together`,
	eachEnough: (names: readonly string[]) => `${names.join(" or ")} (each is enough)`,
	amongOthers: (names: string) => `${names}, among other causes`,
	withoutFaults: "It happens without any fault.",
	setting: (setting: string, price?: string) =>
		`In this run, the setting “${setting}” prevents it${price === undefined ? "" : `, but ${price}`}.`,
	unhandled: (clause: string) => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`,
	cannotTell: "Quorate cannot tell why.",
} as const;
