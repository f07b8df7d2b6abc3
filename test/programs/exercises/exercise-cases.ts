/**
 * The programs with which the exercises' judges are tested: the reference solutions, other correct ones, typical
 * mistakes and exploits. They are under test/, so that no package for students contains them.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { readLabFile } from "../../../src/main/catalog/lab-catalog.ts";
import { readExercise } from "../../../src/main/teaching/lesson-catalog/lesson-exercise.ts";
import { required } from "../../../src/shared/errors.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import type { ProgramLanguage } from "../../../src/shared/program/language.ts";
import type { Level } from "../../../src/teaching/lesson/level.ts";
import type { ExercisePrograms, ProgramText } from "./exercise-programs.ts";
import { atMostOncePrograms } from "./programs/at-most-once.ts";
import { broadcastPrograms } from "./programs/broadcast.ts";
import { lamportClocksPrograms } from "./programs/lamport-clocks.ts";
import { leaderElectionPrograms } from "./programs/leader-election.ts";
import { loadBalancerPrograms } from "./programs/load-balancer.ts";
import { pythonMistakes } from "./programs/python.ts";
import { raftPrograms } from "./programs/raft.ts";
import { registerPrograms } from "./programs/register.ts";

export const programs = {
	"at-most-once": atMostOncePrograms,
	"lamport-clocks": lamportClocksPrograms,
	"load-balancer": loadBalancerPrograms,
	broadcast: broadcastPrograms,
	"leader-election": leaderElectionPrograms,
	raft: raftPrograms,
	register: registerPrograms,
};

export type ExerciseName = keyof typeof programs;
export const exerciseNames = Object.keys(programs) as ExerciseName[];

/** Those with one program and its levels. The Raft project has stages instead. */
export const shortExerciseNames = exerciseNames.filter((name) => name !== "raft");
export type ShortExerciseName = (typeof shortExerciseNames)[number];

const folderOf = (name: ExerciseName): string =>
	join(import.meta.dirname, "../../../resources/lessons", `exercise-${name}`);

const fileOf = (name: ExerciseName, language: ProgramLanguage): string =>
	`${name}.${language === "python" ? "py" : "js"}`;

export const starterOf = (name: ExerciseName, language: ProgramLanguage = "javascript"): string =>
	readFileSync(join(folderOf(name), fileOf(name, language)), "utf8");
export const solutionOf = (name: ExerciseName, language: ProgramLanguage = "javascript"): string =>
	readFileSync(join(import.meta.dirname, "solutions", fileOf(name, language)), "utf8");

/** The exercise's lab, running this source. */
export function exerciseLab(name: ExerciseName, source: string, language: ProgramLanguage = "javascript"): LabText {
	const lab = readLabFile(join(folderOf(name), "lab.yaml"), "lab.yaml");
	const text = lab.text.replaceAll(`./${name}.js`, `./${fileOf(name, language)}`);
	return { ...lab, text: attachFiles(text, new Map([[fileOf(name, language), source]])) };
}

/** A Python mistake must get the same explanation as its JavaScript version. */
export function programsOf(name: ExerciseName, language: ProgramLanguage): ExercisePrograms {
	if (language === "javascript") return programs[name];
	const mistakes = Object.entries(pythonMistakes[name]).map(([title, program]) => {
		const { explanation } = required(programs[name].mistakes[title], `the JavaScript version of "${title}"`);
		return [title, { program, explanation }];
	});
	return { alternatives: {}, exploits: {}, mistakes: Object.fromEntries(mistakes) };
}

export function levelsOf(name: ExerciseName): readonly Level[] {
	return readExercise(join(folderOf(name), "lesson.md"), folderOf(name)).levels ?? [];
}

export function sourceOf(
	name: ExerciseName,
	program: ProgramText | undefined,
	language: ProgramLanguage = "javascript",
): string {
	if (program === undefined) throw new Error(`The exercise ${name} has no such program`);
	if (typeof program === "string") return `export default async function (node) {\n${program}\n}\n`;
	return program.reduce(
		(source, [before, after]) => {
			if (source.split(before).length !== 2)
				throw new Error(`The solution of ${name} must contain "${before}" exactly once`);
			return source.replace(before, () => after);
		},
		solutionOf(name, language),
	);
}

export const mistakeOf = (name: ExerciseName, title: string): string =>
	sourceOf(name, programs[name].mistakes[title]?.program);
