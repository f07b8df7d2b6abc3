/** Recovers the lab and the form from the files of a task. The inverse of `deriveTask`. Pure. */
import { Lexer } from "yaml";
import { asList, asMap, asText, isSameValue, type RawMap } from "../../lab-editor/raw-data.ts";
import { randomDelayUsOf } from "../../shared/design/placements.ts";
import { type DesignTask, formatLab, pick, readCluster, readTask } from "../../shared/design/task.ts";
import { QuorateError } from "../../shared/errors.ts";
import { formatDurationUs, tryParseDurationUs } from "../../shared/units.ts";
import { catalogueOf, type DerivedTask, deriveTask, type Services, type TaskSource } from "./derive-task.ts";
import { type ModelLab, readModelLab, valuesOfSetting } from "./model-lab.ts";
import type { TaskEdits } from "./task-edits.ts";
import { savedCommandsPrefix, standardFaults, taskTimes } from "./task-faults.ts";
import { fillTaskForm, ticked } from "./task-form.ts";

export type TaskFiles = Pick<DerivedTask, "task" | "model">;

export type ReopenedTask = TaskSource & Pick<DerivedTask, "title" | "goal">;

export function refuseToReopen(reason: string): never {
	throw new QuorateError("usage", `The form cannot open this task, because ${reason}.`, {
		advice: "Your files are unchanged. Edit them as text.",
	});
}

const idCharsMax = 63;
const typedText = (text: string): string => text.replaceAll("$ {", "${");

function readServed({ sections }: DesignTask) {
	const servedPattern = /^answered (\S+)% of (\S+) within (\S+) after (\S+)/;
	const [, served, span, limit, from] = servedPattern.exec(sections.checks.entries[0]?.value.expression ?? "") ?? [];
	const fromUs = tryParseDurationUs(from ?? "");
	if (served === undefined || span === undefined || limit === undefined || fromUs === undefined)
		refuseToReopen("its first check is not the time limit for the users");
	return { served, span, limit, fromUs };
}

/** The time that the lab's own faults have added to each run. The random delay is a tenth of the lab's duration. */
function readPreludeUs(task: DesignTask): number {
	const { faultAtUs, randomDelayUs } = taskTimes(10 * randomDelayUsOf(task));
	const preludeUs = readServed(task).fromUs - faultAtUs - randomDelayUs;
	return preludeUs > 0 && preludeUs < task.sections.head.duration ? preludeUs : 0;
}

/** Each group of fields depends on those before it. */
function readEdits(lab: ModelLab, task: DesignTask): TaskEdits {
	const { rules, data, topology } = task;
	const { served, span, limit } = readServed(task);
	const edits: Record<string, string | boolean> = { served, span, limit, budget: String(rules.budget) };
	edits.title = typedText(asText(data.title));
	edits.goal = typedText(asText(data.shows));
	for (const { key, id } of fillTaskForm(lab, edits).given) edits[key] = rules.given.includes(id);
	for (const id of rules.settings ?? []) edits[`setting ${id}`] = true;
	for (const { id, title, cost, startCount, members } of fillTaskForm(lab, edits).kinds) {
		const part = rules.parts.find((candidate) => candidate.id === id);
		const starting = members.filter(({ name }) => topology.nodes.some(({ plan }) => plan.name === name));
		edits[title.key] = typedText(part?.title ?? title.value);
		edits[cost.key] = String(part?.cost ?? cost.value);
		edits[startCount.key] = String(starting.length);
	}
	const form = fillTaskForm(lab, edits);
	const times = taskTimes(lab.description.durationUs, readPreludeUs(task));
	const kinds = form.kinds.map((kind) => ({ ...kind, title: kind.title.value }));
	const standard = standardFaults(form.lab, kinds, times);
	const own = rules.faults.filter((fault) => !standard.some(({ commands }) => isSameValue(fault.commands, commands)));
	for (const [index, { commands }] of own.entries()) {
		edits[`${savedCommandsPrefix}saved ${index + 1}`] = commands.join("\n");
		edits[`fault saved ${index + 1}`] = true;
	}
	const { checks, faults, startValues, times: derivedTimes } = fillTaskForm(lab, edits);
	if (derivedTimes.durationUs !== times.durationUs) refuseToReopen("it has a fault that the form does not offer");
	for (const { key } of checks) edits[key] = true;
	for (const { key, commands, sentence, origin } of faults) {
		const saved = rules.faults.find((fault) => isSameValue(fault.commands, commands));
		edits[key] = saved !== undefined;
		if (saved === undefined) continue;
		if (origin !== "common" || typedText(saved.shows) !== sentence.value) edits[sentence.key] = typedText(saved.shows);
	}
	const templates = asList(asMap(data.design).parts).map((part) => asMap(asMap(part).node));
	for (const open of startValues)
		edits[open.key] = valuesOfSetting([...templates, ...asList(data.nodes)], open)[0] ?? "";
	return edits;
}

const differingKey = (a: RawMap, b: RawMap): string | undefined =>
	Object.keys({ ...a, ...b }).find((key) => !isSameValue(a[key], b[key]));

function requireSame(name: keyof TaskFiles, saved: TaskFiles, derived: TaskFiles): void {
	const fileName = `${name}.yaml`;
	if ([...new Lexer().lex(saved[name])].some((token) => token.startsWith("#")))
		refuseToReopen(`saving would lose the comments in ${fileName}`);
	const [theirs, ours] = [saved, derived].map((files) => readCluster(files[name], fileName).data) as [RawMap, RawMap];
	const key = differingKey(asMap(theirs.design), asMap(ours.design)) ?? differingKey(theirs, ours);
	if (key !== undefined) refuseToReopen(`saving would lose what you wrote under “${key}” in ${fileName}`);
}

/** @throws QuorateError `usage` unless the unchanged form gives the same files again; `lab-invalid` */
export function reopenTask(files: TaskFiles, services: Services): ReopenedTask {
	const task = readTask(files.task);
	const id = asText(task.data.id);
	const model = readCluster(files.model, "model.yaml").data;
	const workload = { ...pick(task.data, ["scenario"]), checks: asList(task.data.checks).slice(1) };
	const preludeUs = readPreludeUs(task);
	const timing = preludeUs > 0 && { duration: formatDurationUs(task.sections.head.duration - preludeUs) };
	// The form's entries are stored by the lab's id, which the teacher's original lab may share with the task.
	const labText = formatLab({ ...model, id: `model-${id}`.slice(0, idCharsMax), ...timing, ...workload });
	const lab = readModelLab(labText, catalogueOf(services));
	const edits = readEdits(lab, task);
	if (ticked(fillTaskForm(lab, edits).faults).length < task.rules.faults.length)
		refuseToReopen("it has a fault that the form does not offer");
	const derived = deriveTask({ id, labText, edits }, services);
	requireSame("task", files, derived);
	requireSame("model", files, derived);
	return { id, labText, edits, title: derived.title, goal: derived.goal };
}
