/** Tells why a snapshot cannot finish, and whether the bank or the snapshot has changed the total. Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { evidenceFact, reasonAt, settingsOf, silenceClause, tellStoppedServer, upTo } from "../common/story.ts";
import { readSnapshotConfig } from "./config.ts";
import { excerptSnapshot } from "./excerpt.ts";
import { accountChanged, partFinished, snapshotBegun } from "./fact-names.ts";
import { markerMessage, reportMessage, serviceName as service, snapshotSpan, transferMessage } from "./snapshot.ts";
import { snapshotWorkId } from "./work.ts";

const coins = (count: number): string => pluralise(count, "coin");
const amountOf = (transfer: LoggedMessage): number => [transfer.body()].find((body) => typeof body === "number") ?? 0;
const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
const arrivalUsOf = (message: LoggedMessage | undefined): number =>
	(message?.fate === "delivered" ? message.endUs : null) ?? Number.POSITIVE_INFINITY;

/** What the log has about one snapshot. */
function readSnapshot(number: number, { log, stuckUs }: Scene) {
	const begun = log.facts(upTo(stuckUs), snapshotBegun).findLast(({ value }) => value.snapshot === number);
	const range = { fromUs: begun?.atUs ?? 0, toUs: stuckUs };
	const markers = log.messages(range, markerMessage).filter((marker) => marker.body() === number);
	const reports = log
		.messages(range, reportMessage)
		.filter((report) => (asMap(report.body()).snapshot ?? number) === number);
	const parts = log.facts(range, partFinished).filter(({ value }) => value.snapshot === number);
	const recordedUsOf = (node: string): number =>
		node === begun?.node ? begun.atUs : Math.min(...markers.filter(({ to }) => to === node).map(arrivalUsOf));
	const counted = sumOf(parts.map(({ value }) => value.balance + value.underway));
	const opening = parts[0]?.value.total ?? 0;
	return { number, starter: begun?.node ?? "", markers, reports, counted, opening, recordedUsOf };
}
type Snapshot = ReturnType<typeof readSnapshot>;

/** Null unless lost transfers and restarts account for the snapshot's total exactly. */
function tellChangedMoney(
	{ number, starter, counted, opening, recordedUsOf }: Snapshot,
	{ log, stuckUs }: Scene,
): Tale | null {
	const range = upTo(stuckUs);
	const lost = log
		.messages(range, transferMessage)
		.filter(({ fate, from, atUs }) => fate === "lost" && atUs < recordedUsOf(from));
	const accounts = log.facts(range, accountChanged);
	const crashes = log.events(range, "nodeCrashed").filter(({ node, atUs }) => atUs < recordedUsOf(node));
	const resets = crashes.flatMap(
		({ node, index }) => accounts.findLast((fact) => fact.node === node && fact.index < index) ?? [],
	);
	const lostCoins = sumOf(lost.map(amountOf));
	const gainedCoins = sumOf([...new Set(resets)].map(({ value }) => value.opening - value.balance));
	if (opening - lostCoins + gainedCoins !== counted) return null;
	const receivers = joinWithAnd([...new Set(lost.map(({ to }) => to))]);
	const restarted = joinWithAnd([...new Set(resets.map(({ node }) => node))]);
	const losses = lostCoins === 0 ? [] : [`the bank lost ${coins(lostCoins)} on the way to ${receivers}`];
	const excess = `${coins(Math.abs(gainedCoins))} too ${gainedCoins > 0 ? "many" : "few"}`;
	const gains = gainedCoins === 0 ? [] : [`${restarted} restarted with ${excess}`];
	const node = resets[0]?.node ?? lost[0]?.to ?? starter;
	const detail = `${[...losses, ...gains].join(", and ")}.`;
	return {
		title: "Why the total has changed",
		reasons: [reasonAt(node, "snapshot.moneyChanged", `Snapshot ${number} is correct:`, detail)],
		path: [
			...losses.map(() => ({
				text: "Transfers like these are lost, after their senders have deducted the money.",
				messages: [...new Map(lost.map((one) => [`${one.from} ${one.to}`, one])).values()],
			})),
			...gains.map(() => ({ text: "A branch forgets its balance in a crash, and restarts with its opening balance." })),
			{ text: `The snapshot counts ${coins(counted)}, and the bank began with ${coins(opening)}.` },
		],
	};
}

/** A transfer must be in its receiver's part exactly if it is no longer in its sender's. */
function tellMiscount(
	{ number, starter, markers, counted, opening, recordedUsOf }: Snapshot,
	scene: Scene,
): Tale | null {
	const recordsChannels = settingsOf(scene, { node: starter, service }, readSnapshotConfig).mistake === "none";
	const isShort = counted < opening;
	const markerBeside = ({ from, to }: LoggedMessage): LoggedMessage | undefined =>
		markers.find((one) => one.from === from && one.to === to);
	const isMiscounted = (transfer: LoggedMessage): boolean => {
		const isDeducted = transfer.atUs < recordedUsOf(transfer.from);
		const isAdded =
			arrivalUsOf(transfer) < (recordsChannels ? arrivalUsOf(markerBeside(transfer)) : recordedUsOf(transfer.to));
		return transfer.fate !== "lost" && isDeducted === isShort && isAdded !== isShort;
	};
	const transfers = scene.log.messages(upTo(scene.stuckUs), transferMessage).filter(isMiscounted);
	const [transfer] = transfers.toSorted((a, b) => amountOf(b) - amountOf(a));
	if (transfer === undefined) return null;
	const { from, to } = transfer;
	const amount = coins(amountOf(transfer));
	const headline = `Snapshot ${number} ${isShort ? `misses ${amount}` : `counts ${amount} twice`}:`;
	const overtaking = isShort ? "the marker overtakes the transfer" : "the transfer overtakes the marker";
	const omission = isShort
		? `${to} records only its balance, without the money in transit.`
		: `the money is in the recorded balances of both ${from} and ${to}.`;
	const [code, detail] = recordsChannels
		? ["snapshot.overtaken", `${overtaking} on the way to ${to}.`]
		: ["snapshot.channelIgnored", omission];
	const signals = recordsChannels
		? markerBeside(transfer)
		: markers.find((one) => one.to === to && one.endUs === recordedUsOf(to));
	const sending = `${from} sends ${amount} to ${to} ${isShort ? "before" : "after"} it records its own balance.`;
	const marking = `${to} ${signals ? "gets the marker" : "starts the snapshot"} ${isShort ? "before" : "after"} the money arrives.`;
	return {
		reasons: [{ code, node: to, headline, detail }],
		path: [
			{ text: sending, messages: [transfer] },
			{ text: marking, messages: signals ? [signals] : [], strand: 1 },
		],
	};
}

function tellUnfinished({ number, starter, markers, reports }: Snapshot, scene: Scene): Tale | null {
	const { stuckUs } = scene;
	const faultOf = (message: LoggedMessage): string | null => {
		const isLost = message.fate === "lost" && (message.endUs ?? 0) <= stuckUs;
		return (
			silenceClause(scene, message, stuckUs) ??
			(isLost ? `the one from ${message.from} to ${message.to} was lost` : null)
		);
	};
	const first = [...markers, ...reports].find((message) => arrivalUsOf(message) > stuckUs && faultOf(message) !== null);
	if (first === undefined) return null;
	const need = first.name === markerMessage ? "a marker on every channel" : "every branch's report";
	const detail = `it needs ${need}, but ${faultOf(first)}.`;
	const reason = reasonAt(starter, "snapshot.messageMissing", `Snapshot ${number} cannot finish:`, detail);
	return { reasons: [reason], path: [{ messages: [...markers.filter(({ from }) => from === starter), first] }] };
}

function explain(scene: Scene): Tale | null {
	const { log, check, request, stuckUs } = scene;
	const range = upTo(stuckUs);
	if (check?.invariant === "snapshot.totalConstant") {
		const part = evidenceFact(scene, partFinished);
		const snapshot = part && readSnapshot(part.value.snapshot, scene);
		return snapshot ? (tellChangedMoney(snapshot, scene) ?? tellMiscount(snapshot, scene)) : null;
	}
	if (check?.invariant === "snapshot.allFinish") {
		const parts = Map.groupBy(log.facts(range, partFinished), ({ value }) => value.snapshot);
		const begun = log
			.facts(range, snapshotBegun)
			.find(({ value }) => (parts.get(value.snapshot)?.length ?? 0) < value.members);
		return begun ? tellUnfinished(readSnapshot(begun.value.snapshot, scene), scene) : null;
	}
	const node = request?.workId === snapshotWorkId ? request.asker : null;
	if (check?.invariant || request === null || node === null) return null;
	const stopped = tellStoppedServer(scene, { code: "snapshot.noStarter", node, task: "takes snapshots" });
	const begun =
		request.span?.name === snapshotSpan && log.facts(range, snapshotBegun).find(({ atUs }) => atUs === request.beganUs);
	return stopped ?? (begun ? tellUnfinished(readSnapshot(begun.value.snapshot, scene), scene) : null);
}

export const snapshotStoryteller: Storyteller = {
	messages: {
		[transferMessage]: (transfer) => ({ label: coins(amountOf(transfer)), phrase: coins(amountOf(transfer)) }),
		[markerMessage]: () => ({ label: "marker", phrase: "a marker" }),
		[reportMessage]: () => ({ label: "report", phrase: "its report" }),
	},
	excerpt: excerptSnapshot,
	explain,
};
