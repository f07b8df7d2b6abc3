/** UI strings for the view that compares shared memory with messages. */
import { pluralise } from "../../../shared/plural.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import type { WorkloadRun } from "./model.ts";

const formatRatio = (ratio: number): string => String(Number(ratio.toPrecision(ratio < 100 ? 2 : 3)));

export const couplingStrings = {
	title: "Memory or messages",
	description: "Threads with shared memory and nodes with messages do the same tasks.",
	workloadNames: { counter: "Counter", sum: "Sum", matrix: "Matrix product" } as { readonly [work: string]: string },
	/** `box` is shared memory and `many` is message passing, as named in the facts. */
	architectureNames: { box: "memory", many: "messages" } as { readonly [world: string]: string },
	simulatedTitle: "In this run, in simulation time",
	axis: "scale",
	notStarted: "not started",
	running: "running",
	crashed: "crashed",
	correct: "correct",
	wrong: (actual: number, expected: number) => `${actual}, expected ${expected}`,
	allCorrect: (done: number, total: number) =>
		done === total ? "All results are correct" : `${done} of ${pluralise(total, "task")} finished, all correct`,
	noneYet: "No results yet",
	someWrong: (count: number) => pluralise(count, "wrong result"),
	slower: (ratio: number) => `messages take ${formatRatio(ratio)} times as long`,
	faster: (ratio: number) => `messages are ${formatRatio(ratio)} times as fast`,
	accessCounts: {
		box: (count: number) => pluralise(count, "access", "accesses"),
		many: (count: number) => pluralise(count, "message"),
	} as {
		readonly [world: string]: (count: number) => string;
	},
	measured: {
		title: "Measured on this computer",
		description: "Real threads, timed with this computer's clock. The results vary and are not part of the run.",
		start: "Start measurement",
		measureAgain: "Measure again",
		cancel: "Cancel",
		progress: (done: number, total: number) => `Measuring: ${done} of ${total}`,
		cancelled: "Measurement cancelled",
		hardware: (threads: number, cores: number) => `${pluralise(threads, "thread")}, ${pluralise(cores, "processor")}`,
		access: "One access to shared data",
		sum: (items: number) => `Sum of ${items / 1e6} million numbers`,
		matrix: (order: number) => `Product of ${order} × ${order} matrices`,
		raceTitle: "Threads that count together",
		withAtomics: "atomic operations",
		withoutAtomics: "normal operations",
		lostUpdates: (lostRatio: number) =>
			lostRatio === 0 ? "no updates lost" : `${Number((lostRatio * 100).toPrecision(2))}% of updates lost`,
		noneLost: "By chance, no updates were lost this time. Measure again.",
		crashTitle: "When one thread crashes",
		sharedMemoryCrash: (isLockFree: boolean, waitedMs: number) =>
			isLockFree
				? "memory: the other threads continue"
				: `memory: the crashed thread keeps the lock, so the others wait (ended after ${Math.round(waitedMs)} ms)`,
		messagePassingCrash: (isAnswered: boolean) =>
			isAnswered ? "messages: the other threads still answer" : "messages: no answer",
		wrong: "wrong result",
	},
} as const;

export const couplingCaptionStrings = { box: "threads share memory", lead: "sends messages" } as const;

/** A lesson asks how each architecture exchanges data, beside a drawing that has these titles but no captions. */
export const couplingOutlineStrings = {
	box: { title: "Multiprocessor", name: "the big node" },
	many: { title: "Cluster", name: "the cluster" },
} as const;

type Part = { readonly work: string; readonly part: number };

export const couplingShelfStrings = {
	results: { title: "Time for each job", sample: "running", noun: ["job", "jobs"] },
	finished: ({ workload, durationUs }: WorkloadRun) => ({
		text: formatShortDuration(durationUs),
		legend: "finished",
		description: `the ${workload}, finished correctly in ${formatShortDuration(durationUs)}`,
	}),
	wrong: ({ workload, actual, expected }: WorkloadRun) => ({
		text: "wrong",
		legend: "wrong result",
		description: `the ${workload}, which came to ${actual} instead of ${expected}`,
	}),
	running: ({ workload }: WorkloadRun) => ({
		text: "running",
		legend: "running",
		description: `the ${workload}, still running`,
	}),
	lost: ({ workload }: WorkloadRun) => ({
		text: "lost",
		legend: "lost in the crash",
		description: `the ${workload}, lost in the crash`,
	}),
	parts: { sample: "part 16", noun: ["part", "parts"] },
	computed: ({ work, part }: Part) => ({
		text: `part ${part + 1}`,
		legend: "finished",
		description: `part ${part + 1} of the ${work}, computed here`,
	}),
	unanswered: ({ work, part }: Part) => ({
		text: `part ${part + 1}`,
		legend: "unanswered part",
		description: `part ${part + 1} of the ${work}, not answered in time`,
	}),
} as const;
