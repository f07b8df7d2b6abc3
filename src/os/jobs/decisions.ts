/** The timeouts and retries of jobs, and their moves between workers. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import type { FactValue } from "../../shared/fact.ts";
import { whom } from "../../shared/narration/decision.ts";
import type { DecisionNarrator } from "../../shared/narration/decision-narrator.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { gaveUp, ownership, periodicCall, retry, singleCall, tick, timeout, toldAs } from "../common/decisions.ts";
import { pollTimer } from "./client.ts";
import { statusMessage } from "./contract.ts";
import {
	answerReceived,
	blockProcessed,
	coreUsed,
	effectApplied,
	jobRecorded,
	jobTakenOver,
	partShuffled,
} from "./fact-names.ts";
import { processTimer, syncMessage } from "./python/protocol.ts";
import { fetchMessage, locateMessage, relayMessage } from "./python/shuffle-protocol.ts";
import { retryTimer } from "./runner.ts";
import { beatTimer } from "./worker-basics.ts";

const sentences = {
	workerSilent: timeout(`${who} gave up waiting for the heartbeats of ${whom}`),
	takenOver: ownership(`${who} took over a job from ${whom}`),
	resumed: retry(`${who} took up an interrupted job again`),
	handedOver: ownership(`${who} handed a job over to ${whom}`),
	backedUp: timeout(`${who} began to run a job too, since ${whom} seemed slow`),
};

export const jobsDecisions: DecisionNarrator<keyof typeof sentences> = {
	name: "jobs",
	calls: {
		[statusMessage]: {
			timeout: gaveUp("report on a job"),
			retry: {
				text: `${who} asked about a job again, at ${whom}`,
				after: (answer) => !["job", "noJob"].includes(String(asMap(answer).kind)),
			},
		},
		[syncMessage]: periodicCall("serve a process"),
		[locateMessage]: periodicCall("say where the mappers' output is"),
		[fetchMessage]: singleCall("send the mappers' output"),
		[relayMessage]: singleCall("pass on the mappers' output"),
	},
	timers: {
		[processTimer]: tick,
		[beatTimer]: toldAs("workerSilent", "backedUp"),
		[retryTimer]: retry(`${who} could not go on with a job, and tried again after a pause`),
		[pollTimer]: tick,
	},
	routineFacts: [answerReceived, blockProcessed, coreUsed, effectApplied, partShuffled],
	sentences,
	start(run) {
		const jobs = new RecentMap<string, FactValue<typeof jobRecorded>>();
		run.onFact(jobRecorded, (job, { name }) => {
			const before = jobs.get(job.id);
			// Nodes publish a record after the database has answered, so an older one can come later.
			if (before !== undefined && job.moves < before.moves) return;
			jobs.set(job.id, job);
			if (job.state !== "running" || job.owner === null || before === undefined) return;
			const owner = run.nodeOf(job.owner);
			if (before.wanted === job.owner && before.owner === name) run.decide("handedOver", { about: owner });
			else if (job.helper !== null && job.helper !== before.helper)
				run.decide("backedUp", { node: run.nodeOf(job.helper), about: owner });
		});
		run.onFact(jobTakenOver, ({ key, from, to }) => {
			const [id = ""] = key.split(".", 1);
			const task = jobs.get(id)?.task;
			const [node, about] = [run.nodeOf(to), run.nodeOf(from)];
			if (from !== to && (task === undefined || task.handover?.reason === "takeover"))
				run.decide("workerSilent", { about });
			run.decide(from === to ? "resumed" : "takenOver", { node, about });
		});
	},
};
