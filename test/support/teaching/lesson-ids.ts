/** Separates the shipped lessons that form the path from the exercises and design tasks, which have other rules. */
import { lessonIds } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";

const isExerciseId = (id: string): boolean => /^(exercise|design)-/.test(id);

export const pathLessonIds = (): readonly string[] => lessonIds().filter((id) => !isExerciseId(id));
export const exerciseIds = (): readonly string[] => lessonIds().filter(isExerciseId);

/** Together they have every kind of block in the path's lessons, which lessons.gate.test.ts checks. */
export const lessonsWithEveryBlock: readonly string[] = [
	"clock-sync",
	"consistency-by-hand",
	"deadlock",
	"quorum",
	"split-brain",
	"tickets",
];

/**
 * Their required parts and the extra parts of `lessonsWithNewExtras` have every kind of block and every drawing in the
 * path's lessons, which lessons.gate.test.ts checks.
 */
export const lessonsWithEveryDrawing: readonly string[] = [
	"bring-the-work",
	"caches",
	"causal-order",
	"clock-sync",
	"commit",
	"consistency",
	"consistency-by-hand",
	"copies-in-three-regions",
	"deadlock",
	"elections",
	"failure-detectors",
	"gossip",
	"job-goes-on",
	"leaderless",
	"many-machines",
	"misbehaving",
	"mutual-exclusion",
	"paxos",
	"primary-replicas",
	"queues",
	"quorum",
	"raft",
	"remote-calls",
	"review",
	"service-calls",
	"sharding",
	"slowest-answer",
	"snapshot",
	"tickets",
	"vector-clocks",
];
export const lessonsWithNewExtras: readonly string[] = ["review", "tickets"];

/** One run of these has up to a million events. */
export const longLessons: readonly string[] = ["files-on-cheap-drives", "fifty-servers"];

/** Simulating one of these takes seconds. */
export const slowLessons: readonly string[] = [
	...longLessons,
	"bring-the-work",
	"film-goes-on",
	"job-goes-on",
	"many-machines",
	"review",
	"slowest-answer",
];
