/** Finds the model solutions of assigned exercises and design tasks in the labs that a course hands out. Pure. */
import { serviceNameOf } from "../../shared/design/machines.ts";
import { type DesignTask, designFileName, isOpenSetting, readCluster, readTask } from "../../shared/design/task.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { detachFiles, withoutFiles } from "../../shared/program/attached-files.ts";
import { isDesign, programBlocksOf } from "../lesson/exercise.ts";
import type { ParsedLesson } from "../lesson/parsing/parse-lesson.ts";

const withoutLayout = (code: string): string => code.replaceAll(/\s+/g, "");

/** All that a student decides in a design, without the names, which making a task can replace by roles. */
function choicesIn(labText: string, task: DesignTask): string {
	const { nodes, links } = readCluster(withoutFiles(labText), designFileName).topology;
	const machines = nodes.map(({ plan, entry }) => {
		const services = (entry.value.services ?? []).map((each) => {
			const service = serviceNameOf(each);
			const open = Object.entries(each.config ?? {}).filter(([key]) => isOpenSetting(task, { service, key }));
			return [service, Object.fromEntries(open.map(([key, value]) => [key, String(value)]))];
		});
		return canonicalJson([plan.region, services]);
	});
	return JSON.stringify([machines.toSorted(), links.length]);
}

/** @param labText with its programs */
export function containsSolution(labText: string, { lesson, solutions }: ParsedLesson): boolean {
	const programs = [...detachFiles(labText).files.values()].map(withoutLayout);
	return programBlocksOf(lesson.steps).some((block) =>
		(solutions.get(block.id) ?? []).some(({ code }) => {
			const taskText = isDesign(block) ? lesson.labs?.[block.lab] : undefined;
			if (taskText === undefined) return programs.includes(withoutLayout(code));
			const task = readTask(taskText);
			return choicesIn(labText, task) === choicesIn(code, task);
		}),
	);
}
