/** Shows a teacher which other designs pass a task, and looks for a fault that breaks one of them. */
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import type { LabText } from "../../../engine/run/lab-text.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { designLimits } from "../../../shared/lab/design-section.ts";
import type { TaskEdits } from "../../../teaching/design-task/task-edits.ts";
import { type Tick, ticked } from "../../../teaching/design-task/task-form.ts";
import type { Neighbour, PreparedTask } from "../../log-queries/prepare-task.ts";
import type { TaskTester } from "./task-tester.ts";

type Source = CallRequest<"editor.tryTask">;
type Review = CallReply<"editor.tryTask">;

const neighboursMax = 24;
/** Marking uses other seeds than practice, so a fault must not tell the designs apart by luck. */
const confirmingFirstSeeds = [1, 10_001, 20_001];

function nullIfRefused(error: unknown): null {
	if (error instanceof QuorateError && (error.code === "usage" || error.code === "lab-invalid")) return null;
	throw error;
}

/** @returns null if the task refuses the design */
function labOf({ context }: TaskTester, { task }: PreparedTask, design: string): Promise<LabText | null> {
	return context.reader.query("designLab", { task, design }, { signal: context.signal }).catch(nullIfRefused);
}

/** Adds the first reason why the task refuses the design. */
async function withReason(tester: TaskTester, source: Source & { design: string }, label: string): Promise<string> {
	const refusal = await tester.prepare(source).catch((error: Error) => nullIfRefused(error) ?? error.message);
	const reason = typeof refusal === "string" ? refusal.split("\n")[1] : undefined;
	return reason === undefined ? label : `${label}. ${reason}`;
}

/** Fills each empty starting value with a failing value, if the starting design can run with one. */
async function withFailingStart(tester: TaskTester, source: Source, failing: readonly Neighbour[]): Promise<TaskEdits> {
	let { edits } = source;
	for (const { key, value } of failing.flatMap(({ start }) => start ?? [])) {
		if (String(edits[key] ?? "").trim() !== "") continue;
		const changed = { ...edits, [key]: value };
		if ((await tester.prepare({ ...source, edits: changed }).catch(nullIfRefused)) !== null) edits = changed;
	}
	return edits;
}

const clearing = (faults: readonly Tick[]): TaskEdits => Object.fromEntries(faults.map(({ key }) => [key, false]));

/**
 * Requires the lab to pass its task. To get there, it clears those of the lab's own faults that the lab does not
 * survive, unless the teacher has selected them.
 */
async function preparePassing(tester: TaskTester, source: Source): Promise<{ source: Source; prepared: PreparedTask }> {
	const { labText, edits } = source;
	const prepared = await tester.prepare(source);
	const refusal = await tester.findModelRefusal(prepared);
	if (refusal === null) return { source, prepared };
	const selected = ticked(prepared.faults);
	const fatal: Tick[] = [];
	for (const fault of selected.filter(({ key, origin }) => origin === "lab" && edits[key] === undefined)) {
		const { model } = await tester.prepare({ labText, edits: { ...edits, ...clearing(selected), [fault.key]: true } });
		if ((await tester.test(model, { stage: "model" })).status !== "passed") fatal.push(fault);
	}
	if (fatal.length === 0 || fatal.length === selected.length) throw refusal;
	return preparePassing(tester, { labText, edits: { ...edits, ...clearing(fatal) } });
}

/** See `editor.tryTask` in the contract. */
export async function tryTask(tester: TaskTester, request: Source): Promise<Review> {
	const { source, prepared } = await preparePassing(tester, request);
	const sample = prepared.neighbours.slice(0, neighboursMax);
	const neighbours: Review["neighbours"][number][] = [];
	for (const { id, label, design } of sample) {
		tester.context.onProgress({ stage: "neighbours", done: neighbours.length, total: sample.length });
		const lab = await labOf(tester, prepared, design);
		if (lab === null)
			neighbours.push({ id, label: await withReason(tester, { ...source, design }, label), outcome: "invalid" });
		else neighbours.push({ id, label, outcome: (await tester.test(lab)).status === "passed" ? "passed" : "failed" });
	}
	for (const { id, label } of prepared.neighbours.slice(neighboursMax))
		neighbours.push({ id, label, outcome: "untested" });
	const failing = sample.filter((_, index) => neighbours[index]?.outcome === "failed");
	const edits = await withFailingStart(tester, source, failing);
	// If no neighbour passes, neither will the start, which lacks at least as much. Saving tests it anyway.
	const start = neighbours.some(({ outcome }) => outcome === "passed")
		? (await tester.prepare({ ...source, edits })).start
		: null;
	return { edits, neighbours, startPasses: start !== null && (await tester.test(start)).status === "passed" };
}

/** The design must come from the same task, because the lab's own faults change the duration of both. */
async function neighbourLab(tester: TaskTester, prepared: PreparedTask, neighbour: string): Promise<LabText | null> {
	const { design } = required(
		prepared.neighbours.find(({ id }) => id === neighbour),
		"the neighbour",
	);
	return labOf(tester, prepared, design);
}

/** @returns how the design fails, if it does so with all confirming seeds while the model passes */
async function tellsApart(tester: TaskTester, prepared: PreparedTask, neighbour: string): Promise<string | null> {
	const lab = await neighbourLab(tester, prepared, neighbour);
	let evidence: string | null = null;
	for (const [done, firstSeed] of confirmingFirstSeeds.entries()) {
		tester.context.onProgress({ stage: "confirming", done, total: confirmingFirstSeeds.length });
		const verdict = lab && (await tester.test(lab, { firstSeed }));
		if (verdict?.status !== "failed" || verdict.commands.length === 0) return null;
		if ((await tester.test(prepared.model, { firstSeed })).status !== "passed") return null;
		evidence ??= verdict.summary;
	}
	return evidence;
}

/** See `editor.findTaskFault` in the contract. */
export async function findTaskFault(
	tester: TaskTester,
	{ labText, edits, neighbour }: CallRequest<"editor.findTaskFault">,
): Promise<CallReply<"editor.findTaskFault">> {
	const { faults, neighbours } = await tester.prepare({ labText, edits });
	if (!neighbours.some(({ id }) => id === neighbour))
		throw new QuorateError("usage", "The form has changed. Test the task again.");
	const selected = ticked(faults);
	if (selected.length >= designLimits.faults)
		throw new QuorateError("usage", `A task can have at most ${designLimits.faults} faults. Leave one out first.`);
	const prepare = (changes: TaskEdits): Promise<PreparedTask | null> =>
		tester.prepare({ labText, edits: { ...edits, ...changes } }).catch(nullIfRefused);
	const candidates = faults.filter(({ isTicked }) => !isTicked);
	let triedCount = 0;
	for (const [done, { id, key }] of candidates.entries()) {
		tester.context.onProgress({ stage: "faults", done, total: candidates.length });
		// Most faults break nothing, which takes fewer runs to see without the other faults and the random runs.
		const alone = await prepare({ ...clearing(selected), [key]: true });
		const lab = alone && (await neighbourLab(tester, alone, neighbour));
		if (lab === null) continue;
		triedCount++;
		if ((await tester.test(lab, { skipsRandomRuns: true })).status !== "failed") continue;
		const extended = await prepare({ [key]: true });
		const evidence = extended && (await tellsApart(tester, extended, neighbour));
		if (evidence !== null) return { triedCount, found: { fault: id, evidence } };
	}
	return { triedCount, found: null };
}
