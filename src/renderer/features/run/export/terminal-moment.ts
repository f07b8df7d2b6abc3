/** Reads from the log what the terminal of an exported picture or clip shows at one time. */
import { readLaptops, shellFacts, unixLaptopsOf } from "../../../../os/shell/view/model.ts";
import { readTranscript, type Transcript } from "../../../../os/shell/view/transcript.ts";
import type { StateSnapshot } from "../../../state/contract-types.ts";
import { terminalStrings } from "../../../views/shell/strings.ts";
import type { RunController } from "../state/run-controller.ts";
import type { FaultMark } from "../state/run-state.ts";

export interface TerminalMoment {
	readonly laptop: string;
	readonly transcript: Transcript;
	/** Empty while the laptop is up. */
	readonly notice: string;
}

/** Also while it is folded. A terminal that a lab does not open by itself counts once the user has opened it. */
export const showsTerminal = ({ plan, terminal }: RunController): boolean =>
	unixLaptopsOf(plan).length > 0 || terminal.store.get().isOpen;

/** The commands from the start of the run, which tell the user's lines from those of the lab's script. */
export async function loadMarks(
	{ id: runId, client }: RunController,
	toUs: number,
	signal: AbortSignal,
): Promise<readonly FaultMark[]> {
	const range = { fromUs: 0, toUs: Math.max(1, toUs) };
	return (await client.call("log.density", { runId, ...range, buckets: 1, nodes: [0] }, { signal })).faults;
}

export interface TerminalRequest {
	readonly atUs: number;
	readonly marks: readonly FaultMark[];
	readonly signal: AbortSignal;
}

/** @returns null if the lab has no shell */
export async function loadTerminal(
	{ id, plan, client, terminal }: RunController,
	{ view }: StateSnapshot,
	{ atUs, marks, signal }: TerminalRequest,
): Promise<TerminalMoment | null> {
	const names = plan.names.flatMap((name, index) => (shellFacts.includes(name) ? [index] : []));
	const { entries: facts } = await client.call("log.facts", { runId: id, atUs, names }, { signal });
	const laptops = readLaptops({ plan, facts, nameOf: ({ name }) => plan.names[name] ?? "" });
	const laptop = laptops.find(({ node }) => node === terminal.input.get().laptop) ?? laptops[0];
	if (laptop === undefined) return null;
	const { status = "up", restartedUs = 0 } = view.nodes[laptop.node] ?? {};
	const transcript = readTranscript(laptop, {
		plan,
		runningSinceUs: status === "down" ? Number.POSITIVE_INFINITY : restartedUs,
		askTimesUs: marks.filter(({ kind, node }) => kind === "asked" && node === laptop.node).map((mark) => mark.atUs),
	});
	return { laptop: laptop.name, transcript, notice: terminalStrings.statuses[status](laptop.name) };
}
