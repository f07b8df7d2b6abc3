/** The timeouts, retries and changes of the active server of a failover pair. Pure. */
import { asMap } from "../../shared/encoding/plain-value.ts";
import { whom } from "../../shared/narration/decision.ts";
import type { DecisionNarration, DecisionNarrator } from "../../shared/narration/decision-narrator.ts";
import type { RunEvents } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import {
	endOfWork,
	gaveUp,
	omitted,
	ownership,
	pace,
	periodicCall,
	retry,
	routine,
	singleCall,
	tick,
	timeout,
	toldAs,
} from "../common/decisions.ts";
import { configOf } from "../common/work.ts";
import { readPairConfig } from "./config.ts";
import {
	cutPowerMessage,
	leaseMessage,
	offMessage,
	openMessage,
	orderMessage,
	pairService,
	renewMessage,
	termMessage,
	voteMessage,
	writeMessage,
} from "./contract.ts";
import { thinkTimer } from "./customer.ts";
import { heartbeatsJudged, orderAcknowledged, recordWritten, roleChanged, writeRefused } from "./fact-names.ts";
import { drainTimer, leaseTimer, majorityTimer } from "./guards.ts";
import { relayTimer } from "./power.ts";
import { heartbeatTimer, serveSpan, silenceTimer, takeOverSpan } from "./server.ts";
import { findOutTimer } from "./votes.ts";
import { watchMissingParts } from "./wiring-narration.ts";

const sentences = {
	becameActive: ownership(`${who} became the active server`),
	tookOver: ownership(`${who} took over from ${whom}`),
	takeoverFailed: omitted(ownership(`${who} tried to become the active server and failed`)),
	steppedDown: ownership(`${who} went on standby`),
	leaseEnded: timeout(`${who} could not renew the lease before it ran out`),
	majorityLost: timeout(`${who} gave up waiting for a majority to confirm the active role`),
	leaseSeemedValid: omitted(ownership(`${who} still considered the lease valid after ${whom} had taken over`)),
	leaseRefused: omitted(ownership(`${who} refused ${whom} the lease, since the last one still seemed valid`)),
	voteRefused: omitted(ownership(`${who} refused to vote for ${whom}`)),
	powerOffRequested: ownership(`${who} asked for ${whom} to be switched off`),
	assumedOff: ownership(`${who} reported a server as switched off, although ${whom} had not confirmed it`),
	unlinked: omitted(ownership(`${who} could not reach ${whom}, for lack of a link`)),
	uncontrolled: omitted(ownership(`${who} could not have ${whom} switched off, for lack of a power controller (BMC)`)),
	heartbeatsIgnored: timeout(`${who} began to ignore the heartbeats of ${whom}, whose times seemed too far off`),
	fenced: ownership(`${who} refused a write from ${whom} that had an old token`),
};
type Run = DecisionNarration<keyof typeof sentences>;

const peerOf = (run: RunEvents, node: number): number => run.nodesOf(pairService).find((one) => one !== node) ?? -1;

const hasLease = (run: RunEvents, node: number): boolean =>
	configOf(run, { node, service: pairService }, readPairConfig).guard === "lease";

function tellRoles(run: Run): void {
	const active = new Set<number>();
	let lastActive = -1;
	/** A replaced server that has begun an order. It goes on to write only if its guard has allowed the order. */
	let replacedServer = -1;
	const onInactive = (node: number): void => {
		active.delete(node);
		if (replacedServer === node) replacedServer = -1;
	};
	run.onFact(roleChanged, ({ role }, { node }) => {
		if (role !== "active") return;
		if (lastActive === -1 || lastActive === node) run.decide("becameActive");
		else run.decide("tookOver", { about: lastActive });
		active.add(node);
		lastActive = node;
	});
	run.onEvent("nodeCrashed", (_event, { node }) => onInactive(node));
	run.onLogEntry(pairService, (entry, source) => {
		if (entry.code !== "steppedDown") return;
		onInactive(source.node);
		const cause = run.triggerOf(source)?.name;
		// After a pause, an order can come before the alarm.
		if (cause === leaseTimer || (cause === orderMessage && hasLease(run, source.node))) run.decide("leaseEnded");
		if (cause === majorityTimer) run.decide("majorityLost");
		run.decide("steppedDown");
	});
	run.onSpanStart(serveSpan, (_id, { node }) => {
		if (active.has(node) && node !== lastActive) replacedServer = node;
	});
	run.onSent(writeMessage, (_message, { node }) => {
		if (node !== replacedServer) return;
		replacedServer = -1;
		if (hasLease(run, node)) run.decide("leaseSeemedValid", { about: lastActive });
	});
}

function tellGuards(run: Run): void {
	run.onSent(leaseMessage, ({ to, body }) => {
		if (body() === 0) run.decide("leaseRefused", { about: to });
	});
	run.onSent(voteMessage, ({ to, body }) => {
		if (asMap(body()).granted === false) run.decide("voteRefused", { about: to });
	});
	run.onSent(offMessage, ({ body }, source) => {
		const content = body();
		const trigger = run.triggerOf(source);
		if (typeof content === "string") run.decide("powerOffRequested", { about: run.nodeOf(content) });
		if (content === true && trigger?.kind === "timeout") run.decide("assumedOff", { about: trigger.to });
	});
}

export const pairDecisions: DecisionNarrator<keyof typeof sentences> = {
	name: "pair",
	calls: {
		[orderMessage]: {
			timeout: gaveUp("confirm an order"),
			retry: { text: `${who} sent an unconfirmed order again, to ${whom}`, after: "anyOutcome" },
		},
		[openMessage]: singleCall("hand out a token"),
		[writeMessage]: singleCall("confirm a write"),
		[voteMessage]: { ...singleCall("vote"), endsWithSpan: true },
		[renewMessage]: periodicCall("confirm the active role"),
		[termMessage]: { timeout: gaveUp("tell the latest term"), retry: toldAs(findOutTimer) },
		[leaseMessage]: periodicCall("grant the lease"),
		[offMessage]: singleCall("switch off the other server"),
		[cutPowerMessage]: singleCall("confirm that the power was off"),
	},
	timers: {
		[silenceTimer]: {
			...timeout(`${who} gave up waiting for a heartbeat from ${whom} and tried to take over`),
			about: peerOf,
		},
		[leaseTimer]: toldAs("leaseEnded"),
		[majorityTimer]: toldAs("majorityLost"),
		[findOutTimer]: retry(`${who} asked the other voters again for the latest term, after losing a disk`),
		[heartbeatTimer]: tick,
		[drainTimer]: routine("the end of a fixed wait in every takeover"),
		[relayTimer]: endOfWork,
		[thinkTimer]: pace,
	},
	routineFacts: [recordWritten, orderAcknowledged],
	sentences,
	start(run) {
		tellRoles(run);
		tellGuards(run);
		watchMissingParts(run, {
			onUnlinked: ({ to }) => run.decide("unlinked", { about: to }),
			onUncontrolled: (server) => run.decide("uncontrolled", { about: server }),
		});
		run.onSpan(takeOverSpan, ({ isOk }) => {
			if (!isOk) run.decide("takeoverFailed");
		});
		run.onFact(heartbeatsJudged, ({ areIgnored }, { node }) => {
			if (areIgnored) run.decide("heartbeatsIgnored", { about: peerOf(run, node) });
		});
		run.onFact(writeRefused, ({ by }) => run.decide("fenced", { about: run.nodeOf(by) }));
	},
};
