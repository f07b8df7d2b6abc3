/** Handlers of the `runs.*` calls. */
import type { CallName } from "../../../shared/contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { StoredLab } from "../../log-queries/labs.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { Connections } from "../connection/connections.ts";
import type { Library } from "../library/library.ts";
import type { SessionFileAccess } from "../library/session-file-access.ts";
import { messageShapesOf } from "./message-shapes.ts";
import { type RunEntry, type RunView, toRunView } from "./run-entry.ts";
import { statusPush } from "./run-pushes.ts";
import type { Runs } from "./runs.ts";

export type RunCall = CallName & `runs.${string}`;

export interface RunCallsDependencies {
	readonly library: Library;
	readonly runs: Runs;
	readonly access: SessionFileAccess;
	readonly connections: Connections;
	readonly fileReader: ReaderClient;
	resolveLabSource(sourceId: string | undefined): StoredLab | undefined;
}

export function runCalls({
	library,
	runs,
	access,
	connections,
	fileReader,
	resolveLabSource,
}: RunCallsDependencies): CallHandlers<RunCall> {
	return {
		"runs.start": async (request, connection, signal) => {
			const entry = await runs.start(request, resolveLabSource(request.like));
			if (entry.scratch !== undefined) {
				// After a cancelled call or a disconnect, no window knows the run's id.
				if (signal.aborted) await runs.stop(entry.run);
				else connections.scratchOwners.set(entry.run, connection);
			}
			return runReply(entry);
		},
		"runs.list": () => ({
			runs: runs.all.filter(({ scratch }) => scratch === undefined).map((entry) => toRunView(entry)),
		}),
		"runs.open": async (request) => runReply(await runs.open(request)),
		"runs.describe": ({ run }) => {
			const entry = runs.get(run);
			return { run: toRunView(entry), plan: entry.plan, bodies: messageShapesOf(entry.plan) };
		},
		"runs.setup": ({ run }) => {
			const { plan, labText } = runs.get(run);
			return fileReader.query("setup", { plan, labText });
		},
		"runs.again": async (request) => runReply(await runs.rerun(request)),
		"runs.continue": (request) =>
			access.withExclusiveAccess(library.requirePath(request.session), async () =>
				runReply(await runs.continue(request)),
			),
		"runs.fork": async (request) => {
			const fork = (): Promise<RunEntry> => runs.fork(request);
			const { session } = runs.get(request.run);
			// A fork into a separate file only reads this one.
			const entry = await (request.separate ? fork() : access.withExclusiveAccess(library.pathOf(session), fork));
			return { ...runReply(entry), refusals: (await entry.live?.forkRejections) ?? [] };
		},
		"runs.stop": async ({ run }) => runReply(await runs.stop(run)),
		"runs.watch": ({ run }, connection) => {
			const entry = runs.get(run);
			connection.watch(run);
			const status = entry.live?.status;
			if (status != null && entry.live !== null) connection.push("status", statusPush(entry, entry.live, status));
			return {};
		},
		"runs.unwatch": ({ run }, connection) => {
			connection.unwatch(run);
			runs.onUnwatched(run);
			return {};
		},

		"runs.play": ({ run }) => emptyReply(runs.live(run).control.play()),
		"runs.pause": ({ run }) => emptyReply(runs.live(run).control.pause()),
		"runs.stepEvent": ({ run }) => emptyReply(runs.live(run).control.stepEvent()),
		"runs.stepMessage": ({ run }) => emptyReply(runs.live(run).control.stepMessage()),
		"runs.setSpeed": ({ run, speed }) => emptyReply(runs.live(run).control.setSpeed(speed)),
		"runs.runUntil": ({ run, untilUs, waitFor }) => {
			const live = runs.live(run);
			const nodeName = waitFor?.kind === "event" ? waitFor.node : null;
			if (nodeName !== null && !live.plan.nodes.some(({ name }) => name === nodeName))
				throw new QuorateError("usage", `Node not found: "${nodeName}"`);
			return emptyReply(live.control.runUntil({ untilUs, waitFor }));
		},
		"runs.toEnd": ({ run }) => {
			const { scratch, plan } = runs.get(run);
			const { control } = runs.live(run);
			// A scratch run has no end, and would fill the disk.
			return emptyReply(
				scratch === undefined ? control.toEnd() : control.runUntil({ untilUs: plan.untilUs, waitFor: null }),
			);
		},
		"runs.command": ({ run, line, atUs }) => runs.live(run).command(line, atUs),
	};
}

function runReply(entry: RunEntry): { readonly run: RunView } {
	return { run: toRunView(entry) };
}
