/** Selects and words the waits that explain an unanswered request, and the exceptions that nothing has read. */
import type { Sandbox } from "../../../core/node-api.ts";
import { tryParseJson } from "../../../os/program/effects.ts";
import { findOwnFrames } from "../../../os/program/failure.ts";
import type { StartInfo } from "../../../os/program/protocol.ts";
import { type WaitNote, waitCallersMax } from "../../../shared/check/wait-note.ts";
import { z } from "../../../shared/encoding/schema.ts";
import { oneLine } from "../../../shared/events/preview.ts";
import type { OverdueRequest } from "../../../shared/failure-text/overdue-request.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Program } from "../../../shared/program/program.ts";
import { formatNearestMs } from "../../../shared/time-text.ts";

/** No other task of the node ends these waits. */
const externalKinds = ["reply", "timer", "disk"];
const localKinds = ["lock", "event", "condition", "semaphore", "barrier", "queue", "task", "future", "promise"];
const articles: { readonly [kind: string]: string } = { disk: "the", event: "an" };
const placesMax = 3;
const textCharsMax = 300;

const shortText = z.string().transform((text) => oneLine(text, textCharsMax));
const waitingTask = z.object({
	/** The sender, type and id of the message that the task handles. */
	request: z.tuple([z.string(), shortText, z.number().nullable()]).nullable(),
	stack: z.string(),
	kind: z.enum([...externalKinds, ...localKinds]),
	/** For a reply, the node that was called. */
	detail: shortText,
});
const problems = z.array(z.object({ message: shortText, stack: z.string() }));
/** The answer to the event `waits`. A program can forge it. */
const waitsEffect = z.tuple([
	z.literal("waits"),
	z.object({ tasks: z.array(waitingTask), unread: problems, neverRan: problems }),
]);

export type NodeWaits = z.output<typeof waitsEffect>[1] & { readonly node: string; readonly program: Program };
type Task = NodeWaits["tasks"][number];

/** Null if the runtime does not know the event, as in untraced JavaScript. */
export function peekWaits(sandbox: Sandbox, info: StartInfo, programs: readonly Program[]): NodeWaits | null {
	const [json = ""] = sandbox.peek(JSON.stringify([0, 0, ["waits"]])).output;
	const effect = waitsEffect.safeParse(tryParseJson(json));
	const program = programs.find(({ entry, main = entry }) => main === info.entry);
	return effect.success && program !== undefined ? { node: info.id, program, ...effect.data[1] } : null;
}

/** Puts the text at the innermost line of the stack, and adds the lines that led there. */
function locate(text: string, { stack }: { readonly stack: string }, program: Program): Omit<WaitNote, "kind"> {
	const [place = { path: program.entry, line: null }, ...outer] = findOwnFrames(stack, program);
	return { ...place, message: text, callers: outer.slice(0, waitCallersMax) };
}

function locateWait(task: Task, program: Program): Omit<WaitNote, "kind"> {
	const { kind, detail } = task;
	return locate(`for ${articles[kind] ?? "a"} ${kind}${detail === "" ? "" : ` from ${detail}`}`, task, program);
}

const groupByPlace = (tasks: readonly Task[], program: Program): readonly (readonly Task[])[] =>
	groupBy(tasks, (task) => JSON.stringify(locateWait(task, program)));

function describeOthers({ node, program }: NodeWaits, tasks: readonly Task[]): readonly WaitNote[] {
	const notes = groupByPlace(tasks, program).map((group): WaitNote => {
		const task = group[0] as Task;
		const wait = locateWait(task, program);
		const one = task.request === null ? "a task" : `the handler of ${task.request[1]}`;
		const subject = group.length === 1 ? `${one} waits` : `${group.length} tasks wait`;
		return { ...wait, kind: "other", message: `on ${node}, ${subject} ${wait.message}.` };
	});
	return notes.filter(({ line }) => line !== null).slice(0, placesMax);
}

const findHandler = (nodes: readonly NodeWaits[], { server, client, id }: OverdueRequest): Task | undefined =>
	nodes.find(({ node }) => node === server)?.tasks.find(({ request }) => request?.[0] === client && request[2] === id);

/** @param samples taken while the request was open. The place at which most of them find its handler counts */
export function describeRequest(
	samples: readonly (readonly NodeWaits[])[],
	request: OverdueRequest,
): readonly WaitNote[] {
	const { server, client, type, arrivedUs, atUs } = request;
	const places = groupBy(samples.toReversed(), (nodes) => findHandler(nodes, request)?.stack ?? "");
	const nodes = places.toSorted((a, b) => b.length - a.length)[0]?.[0] ?? [];
	const waits = nodes.find(({ node }) => node === server);
	if (waits === undefined) return [];
	const { program, tasks } = waits;
	const subject = `the request “${type}” from ${client}`;
	const delay = `${server} got it at ${formatNearestMs(arrivedUs)}, and has not answered by ${formatNearestMs(atUs)}.`;
	const handler = findHandler(nodes, request);
	if (handler === undefined)
		return [
			{ kind: "handler", path: program.entry, line: null, message: `${subject} is still open. ${delay}`, callers: [] },
			...describeOthers(waits, tasks),
		];
	const alike = groupByPlace(tasks, program).find((group) => group.includes(handler)) ?? [];
	const crowd = alike.length === 1 ? "" : ` In all, ${alike.length} of its tasks wait like this.`;
	const wait = locateWait(handler, program);
	const verb = places.length === 1 ? "waits" : "mostly waits";
	const others = externalKinds.includes(handler.kind) ? [] : tasks.filter((task) => !alike.includes(task));
	const callee = nodes.find(({ node }) => node === handler.detail);
	const calls = callee?.tasks.filter((task) => task.request?.[0] === server && task.request[2] !== null) ?? [];
	return [
		{ ...wait, kind: "handler", message: `${subject} ${verb} ${wait.message}. ${delay}${crowd}` },
		...(callee === undefined ? describeOthers(waits, others) : describeOthers(callee, calls)),
	];
}

/** Of the unread exceptions, only the first at each line is listed. */
export function describeUnread(nodes: readonly NodeWaits[], atUs: number): readonly WaitNote[] {
	const unread = nodes.flatMap(({ node, program, unread, neverRan }) =>
		[...unread, ...neverRan].map((problem): WaitNote => {
			const place = locate(problem.message, problem, program);
			const fate = unread.includes(problem)
				? `A task of ${node} ended with this exception, and nothing had read it by ${formatNearestMs(atUs)}.`
				: `So it did not run on ${node}. Unless it was cancelled, an await is missing.`;
			return { ...place, kind: "unread", message: `${place.message.replace(/(?<![.?])$/, ".")} ${fate}` };
		}),
	);
	return groupBy(unread, ({ path, line }) => `${path}:${line}`).flatMap((group) => group.slice(0, 1));
}
