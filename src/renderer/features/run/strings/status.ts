/** UI strings for the status sentence. Its clauses about work and faults come from the account of the run. */
import type { Noun } from "../../../../shared/health/health.ts";
import { pluralise } from "../../../../shared/plural.ts";

export const statusStrings = {
	label: "Status",
	headlines: {
		working: "Working",
		unhealthy: "Unhealthy",
		partlyWorking: "Partly working",
		notWorking: "Not working",
		checkFailed: "Check failed",
		starting: "Starting",
		neutral: "Status",
		finished: "Finished",
	},
	ready: { headline: "Ready", text: "press Play to start the run." },
	work: {
		checking: "Quorate is reading the events",
		unreadable: "the events of this run could not be read",
		unmeasured: "no work has been measured so far",
		blocked: "too few nodes are in reach",
		repaired: "you can try the command again",
		booting: "nothing has happened yet",
		notYet: (clause: string) => `${clause} yet`,
		unserved: ({ one }: Noun) => `no ${one} has succeeded yet`,
		untested: ({ one }: Noun) => `no new ${one} has succeeded yet`,
		idle: ({ one }: Noun) => `no ${one} has finished recently`,
		working: ({ many }: Noun) => `${many} are succeeding`,
	},
	faultCount: (count: number) => `${pluralise(count, "fault is", "faults are")} active`,
	/** For faults that are not known to cause the trouble. */
	meanwhile: (faults: string) => `meanwhile, ${faults}`,
	noFault: "no fault is active now",
	repaired: "the faults are over",
	faultsOver: (from: string, to: string, faults: string) =>
		`Between ${from} and ${to}, ${faults}. No fault is active now.`,
	closingPause: "the judge has paused all nodes",
	severalFaults: "there were several faults",
	violation: "an invariant was violated",
	checksFailed: (count: number) => `${pluralise(count, "check")} failed during the run`,
	checksPassed: "all checks passed",
	withoutFaults: "It happens without any fault.",
	cannotTell: "Quorate cannot tell why.",
} as const;
