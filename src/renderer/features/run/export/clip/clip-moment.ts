/** Reads from the log what a frame of a clip shows. It does not move the time cursor. */
import { readLaptops, shellFacts } from "../../../../../os/shell/view/model.ts";
import { readTranscript, type Transcript } from "../../../../../os/shell/view/transcript.ts";
import type { StateSnapshot } from "../../../../state/contract-types.ts";
import { terminalStrings } from "../../../../views/shell/strings.ts";
import type { RunController } from "../../state/run-controller.ts";
import { type FaultMark, isLoadKnown } from "../../state/run-state.ts";
import { assessSituation } from "../../status/situation.ts";
import { describeSituation, type StatusSentence } from "../../status/status-sentence.ts";
import { type ClusterScene, loadClusterScene, loadNodeRoles } from "../cluster-scene.ts";

export interface TerminalMoment {
	readonly laptop: string;
	readonly transcript: Transcript;
	/** Empty while the laptop is up. */
	readonly notice: string;
}

export interface ClipMoment {
	readonly cluster: ClusterScene;
	readonly sentence: StatusSentence;
	readonly terminal: TerminalMoment | null;
}

export interface MomentRequest {
	readonly atUs: number;
	readonly hasTerminal: boolean;
	/** From the start of the run. */
	readonly marks: readonly FaultMark[];
	readonly signal: AbortSignal;
}

async function loadTerminal(
	{ id, plan, client, terminal }: RunController,
	{ view }: StateSnapshot,
	{ atUs, marks, signal }: MomentRequest,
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

/** @throws QuorateError if the log cannot be read */
export async function loadMoment(run: RunController, request: MomentRequest): Promise<ClipMoment> {
	const { id: runId, plan, client } = run;
	const { atUs, hasTerminal, signal } = request;
	const snapshot = await client.call("log.view", { runId, atUs }, { signal });
	const [nodeRoles, { health }, terminal] = await Promise.all([
		loadNodeRoles(run, snapshot),
		client.call("log.turningPoints", { runId, fromUs: 0, toUs: atUs }, { signal }),
		hasTerminal ? loadTerminal(run, snapshot, request) : null,
	]);
	const known = { nodeRoles, isLoadKnown: isLoadKnown({ run: run.state.run, cursorUs: atUs }) };
	const cluster = await loadClusterScene(run, snapshot, known);
	const situation = assessSituation({ plan, snapshot, health, account: "current", conclusion: cluster.conclusion });
	return { cluster, sentence: describeSituation(situation, plan), terminal };
}
