/** Examples of a lesson's blocks, with the nodes, times and parameters of a lab. Pure. */
import { QuorateError, required } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { formatLabDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";

/** By what an example needs: nothing, a run to look at, a run that it may change, or a step of its own. */
export const exampleGroups = {
	plain: ["choice", "order", "write", "note"],
	observing: ["show", "chart", "number", "select", "walkthrough", "claim"],
	running: ["run", "continue", "compare", "predict", "task", "wait", "try"],
	separate: ["step", "history", "program", "design"],
} as const;
export const exampleKinds = Object.values(exampleGroups).flat();
export type ExampleKind = (typeof exampleKinds)[number];

export interface ExampleContext {
	readonly plan: Plan;
	/** Selects the lab of a new run, with a leading space. Empty for the lab of the lesson's head. */
	readonly labAttribute: string;
	/** A question id that the lesson does not use yet. */
	readonly id: string;
	/** Whether a condition is true at `pauseTimeUs`. */
	isTrueAtPause(plan: Plan, condition: string): boolean;
}

const pauseUsMax = 2 * usPerSecond;

/** Where the examples' runs pause: early, so that they are quick and leave time to continue. */
export const pauseTimeUs = ({ untilUs }: Plan): number => Math.min(pauseUsMax, Math.ceil(untilUs / 4));

const candidatesMax = 5;

/** Prefers a server that the scenario has not crashed by then. */
function chooseNode({ plan, isTrueAtPause }: ExampleContext): string {
	const servers = plan.nodes.filter(({ role }) => role !== "client" && role !== "balancer");
	const candidates = [...servers, ...plan.nodes].slice(0, candidatesMax).map(({ name }) => name);
	return required(candidates.find((name) => isTrueAtPause(plan, `crashes of ${name} == 0`)) ?? candidates[0], "a node");
}

const container = (opening: string, ...paragraphs: readonly string[]): string =>
	`:::${opening}\n${paragraphs.join("\n\n")}\n:::`;

function tryExample({ plan, id, isTrueAtPause }: ExampleContext, runAttributes: string): string {
	const condition = isTrueAtPause(plan, "delivered >= 1") ? "delivered >= 1" : "programErrors == 0";
	for (const [name, value] of Object.entries(plan.parameters)) {
		const [, solution, unit] = /^(\d+(?:\.\d{1,6})?)(us|ms|s|min|h|d|%)?$/.exec(String(value)) ?? [];
		if (solution === undefined) continue;
		const parameter = `parameter=${name}${unit === undefined ? "" : ` unit=${unit}`} solution=${solution}`;
		return container(
			`try[Test it]{#${id} ${parameter} ${runAttributes} condition="${condition}" shows="{delivered} messages"}`,
			`Choose a value for \`${name}\`. How does it change the number of messages?`,
			`- Begin with ${solution}.`,
		);
	}
	throw new QuorateError("usage", "This lab has no parameter with a number that students could try");
}

/** The example's paragraphs. @throws QuorateError `usage` if the lab lacks something that the block needs */
export function writeExample(
	kind: Exclude<ExampleKind, "program" | "design">,
	context: ExampleContext,
): readonly string[] {
	const { plan, labAttribute, id } = context;
	const name = chooseNode(context);
	const node = `\`${name}\``;
	const pauseUs = pauseTimeUs(plan);
	const run = `until=${formatLabDuration(pauseUs)}${labAttribute}`;
	const crashed = `crashes of ${name} >= 1`;
	const crash = [
		`::continue[Crash ${name}]{commands="crash ${name}" until=${formatLabDuration(2 * pauseUs)}}`,
		"## After the crash",
		`::show[${node} has crashed]{highlight=${name}}`,
	];
	const goal = `condition="${crashed}" solution="crash ${name}"`;
	const task = [`Make ${node} crash.`, `- Select ${node} in the drawing.`, "> It has lost everything in its memory."];
	const examples: Record<typeof kind, () => readonly string[]> = {
		step: () => ["## A new step", "Write your text here."],
		history: () => [
			"## A history",
			container(
				`history{#${id} model=sequential verdict=sequential}`,
				"Bob reads an old value. Find an order that explains it.",
				"- Ann writes x = 1 from 0 to 4\n- Bob reads x = 0 from 5 to 8\n- Bob reads x = 1 from 9 to 12",
				"> Bob's first read takes effect before Ann's write.",
			),
		],
		choice: () => [
			container(
				`choice{#${id}}`,
				`What does ${node} lose when it crashes?`,
				"- [x] Its memory\n- [ ] Its disk\n  Synced data survives a crash.",
			),
		],
		order: () => [
			container(
				`order{#${id}}`,
				"Put these events in order.",
				`1. A node sends a request.\n2. ${node} receives it.\n3. ${node} replies.`,
			),
		],
		write: () => [
			container(
				`write{#${id}}`,
				`How can another node notice that ${node} has crashed?`,
				"> It gets no answer before its timeout.",
				"- mentions a timeout",
			),
		],
		note: () => [container("note[Textbook and reality]", `In a real system, ${node} would be a computer of its own.`)],
		show: () => [`::show[Look at ${node}]{view=topology highlight=${name}}`],
		chart: () => [
			container("chart[Messages over time]", `- All nodes: \`delivered\`\n- To ${name}: \`delivered to ${name}\``),
		],
		number: () => [
			container(`number{#${id} answer=${plan.nodes.length} unit=nodes}`, "How many nodes does this lab have?"),
			`::remark[Count the clients too.]{answer="< ${plan.nodes.length}"}`,
		],
		select: () => [
			container(`select{#${id} condition="node ${name}"}`, `Select ${node}.`, "- Click it in the drawing."),
		],
		walkthrough: () => [
			container(
				"walkthrough[Go through the events]{nodes=involved}",
				context.isTrueAtPause(plan, "delivered >= 1")
					? "1. `$sender` sends a message to `$receiver`.\n   - `message from $sender to $receiver` the first message"
					: `1. ${node} starts.\n   - \`event nodeBooted at ${name}\` start`,
			),
		],
		claim: () => [`::claim{condition="programErrors of ${name} == 0"}`],
		run: () => [
			"## Start the run",
			"Watch what the nodes do.",
			`::run[Start]{${run}}`,
			"## The run so far",
			"::show[The nodes are at work]{view=topology}",
			"So far, {delivered} messages have arrived.",
		],
		continue: () => [...crash, "So far, {dropped} messages have been lost."],
		compare: () => [
			`::compare[Compare]{${run} commands="${formatLabDuration(Math.ceil(pauseUs / 2))} crash ${name}" heading="With a crash"}`,
			"## Side by side",
			`In the second run, ${node} has crashed.`,
		],
		predict: () => [
			container(
				`predict{#${id}}`,
				`${node} is about to crash. What happens to messages that reach it while it is down?`,
				"- [x] They are lost\n- [ ] They wait for its restart\n  The network does not keep them.",
			),
			...crash,
			container(`result{of=${id}}`, `${node} has missed {dropped to ${name}} messages.`),
		],
		task: () => [
			container(`task{#${id} ${goal}}`, ...task),
			`::hint[A paused node keeps its memory. Crash it instead.]{condition="count nodePaused of ${name} >= 1"}`,
		],
		wait: () => [
			container(
				`wait{condition="count nodePaused of ${name} >= 1; crashes of ${name} == 0" solution="pause ${name}"}`,
				`Stop ${node} without crashing it.`,
				"- Pause it.",
			),
			`::stuck[${node} has crashed and lost its memory.]{condition="${crashed}"}`,
		],
		try: () => ["## Try a value", tryExample(context, run)],
	};
	return examples[kind]();
}
