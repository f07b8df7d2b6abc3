/** UI strings for the start page. */
import { pluralise } from "../../../../shared/plural.ts";

export const startPageStrings = {
	startPage: {
		title: "Distributed operating systems",
		lessons: "Lessons",
		done: (done: number, all: number) => `${done} of ${pluralise(all, "lesson")} done`,
		lesson: (number: number) => `Lesson ${number}`,
		continues: (number: number) => `Continues lesson ${number}`,
		minutes: (minutes: number) => pluralise(minutes, "minute"),
		exercises: "Exercises",
		exercisesAbout: "Write the nodes' programs yourself.",
		designs: "Design tasks",
		designsAbout: "Build a cluster that survives its faults.",
		isDone: "Done",
		isFailing: "The last test failed",
		currentLesson: "You are here",
		start: "Start",
		continue: "Continue",
		allDone: "You have finished all the lessons",
		allDoneNext: "Now explore the labs: run them, break them, and look into every node.",
		invalidLessons: (files: readonly string[]) =>
			`${pluralise(files.length, "lesson file")} cannot be used: ${files.slice(0, 3).join(", ")}`,
		recent: "Recent sessions",
		allSessions: (count: number) => `Show all ${count} sessions`,
		complete: "complete",
		stoppedAt: (time: string) => `stopped at ${time}`,
		longestBranch: (count: number, time: string) => `${count} branches, the longest ${time}`,
		opensLastViewed: "The picture shows the longest branch. The branch that you last viewed opens.",
		more: "More to do",
		freePlay: "Break a cluster",
		freePlayAbout: "Five servers elect a leader. Crash them, cut their links, and repair them.",
		allLabs: "Explore all labs",
		labCount: (count: number) => `${pluralise(count, "lab")}, with every tool`,
		labsAndSessions: "Labs and sessions",
		toStart: "Start page",
	},
} as const;
