/** Reads from the log what a frame of a clip shows. It does not move the time cursor. */
import type { RunController } from "../../state/run-controller.ts";
import { isLoadKnown } from "../../state/run-state.ts";
import { assessSituation } from "../../status/situation.ts";
import { describeSituation, type StatusSentence } from "../../status/status-sentence.ts";
import { type ClusterScene, loadClusterScene, loadNodeRoles } from "../cluster-scene.ts";
import { loadTerminal, type TerminalMoment, type TerminalRequest } from "../terminal-moment.ts";

export interface ClipMoment {
	readonly cluster: ClusterScene;
	readonly sentence: StatusSentence;
	readonly terminal: TerminalMoment | null;
}

export interface MomentRequest extends TerminalRequest {
	readonly hasTerminal: boolean;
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
