/** The content of the racks in numbers and words. Pure. */
import { drawingLabels } from "../../labels.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";
import type { Rack } from "./rack-view.ts";

const labels = drawingLabels.racks;
const describedHandoversMax = 8;

/** The numbers of tasks that run in a rack, and of those among them that came from another machine. */
export function countTasks({ nodes }: Rack, { computer }: TopologyScene): { count: number; movedCount: number } {
	const members = new Set(nodes);
	const tasks = (computer?.machines ?? [])
		.flatMap((machine) => (members.has(machine.node) ? machine.tasks : []))
		.filter(({ state }) => state !== "lost");
	return { count: tasks.length, movedCount: tasks.filter(({ state }) => state !== "running").length };
}

/** For screen readers. */
export function describeRacks({ racks: view, frames }: TopologyLayout, scene: TopologyScene): readonly string[] {
	const { computer } = scene;
	if (view === undefined || computer === undefined) return [];
	const { file, command, machines, handovers } = computer;
	const steps = [command?.first[0], command?.second?.texts[0], (command?.third ?? command?.shuffle)?.texts[0]].flatMap(
		(text, index) => (text === undefined ? [] : labels.step(index + 1, text.replace("\n", " "))),
	);
	const contents =
		view.form === "cells"
			? view.racks.map((rack, index) => `${frames[index]?.group.title}: ${labels.tasks(countTasks(rack, scene))[0]}`)
			: machines.map(({ tasks, copies }) => [...tasks, ...copies].map(({ description }) => description).join("; "));
	return [
		...(file === undefined ? [] : [[`${file.name} ${file.extent}`, ...file.note.texts.slice(0, 1)].join(", ")]),
		...steps,
		...contents,
		...handovers.slice(0, describedHandoversMax).map(({ description }) => description),
	];
}
