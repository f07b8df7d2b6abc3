/** The stories of streaming: why a download does not arrive in time, and why the origin is busy. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { NodeReason, Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import { requestMessage } from "../common/http/contract.ts";
import {
	fieldsOf,
	hasArrived,
	listIn,
	reasonAt,
	settingsOf,
	silenceClause,
	upTo,
	whichClause,
} from "../common/story.ts";
import { nameServiceName, originServiceName, resolveMessage } from "./contract.ts";
import { serverChecked } from "./fact-names.ts";
import { segmentSpan } from "./playback.ts";
import { downloadWorkId } from "./work.ts";

interface Download {
	readonly viewer: string;
	readonly path: readonly LoggedMessage[];
	readonly atUs: number;
	/** The film has stopped for it. */
	readonly isStalled: boolean;
}

const slowTransitUs = usPerSecond / 2;
/** An address that expires sooner is not to blame for a stall. */
const briefCacheUs = 2 * usPerSecond;
const lookBackUs = 60 * usPerSecond;
const addressesIn = (answer: LoggedMessage | null): readonly string[] => listIn(fieldsOf(answer).addresses).map(String);

/** For a check on stalls, the oldest download that the viewer waits for. */
function downloadOf({ check, request, path, log, stuckUs }: Scene): Download | null {
	if (check?.evidence && ["player.stalledMs", "audience.stalledMs"].includes(check.subject)) {
		const { node: viewer, atUs } = check.evidence;
		const spans = log.spans(upTo(atUs, lookBackUs), segmentSpan);
		const span = spans.find(({ node, endUs }) => node === viewer && (endUs ?? atUs) >= atUs);
		return span === undefined ? null : { viewer, path: log.pathOf(span, atUs), atUs, isStalled: true };
	}
	const viewer = request?.workId === downloadWorkId ? request.asker : null;
	return viewer === null ? null : { viewer, path, atUs: stuckUs, isStalled: false };
}

/** Why the viewer's latest try goes to a server that cannot answer. */
function whyThisServer(tries: readonly LoggedMessage[], lookup: LoggedMessage, download: Download, scene: Scene) {
	const { viewer, atUs } = download;
	const server = tries.at(-1)?.to ?? "";
	const which = whichClause(scene, [server], atUs);
	const stays = `${viewer} stays with ${server}, ${which}:`;
	if (["player", "audience"].some((service) => settingsOf(scene, { node: viewer, service }, asMap).failover === "off"))
		return reasonAt(viewer, "edge.noFailover", stays, "it never asks for another address.");
	const isBlind = settingsOf(scene, { node: lookup.to, service: nameServiceName }, asMap).healthChecks === "off";
	const verdicts = scene.log.facts({ fromUs: lookup.atUs, toUs: atUs }, serverChecked);
	const hasNoticed = verdicts.some(({ node, value }) => node === lookup.to && value.key === server);
	const wasSilent = silenceClause(scene, { from: viewer, to: server }, lookup.atUs) !== null;
	const leftUs = lookup.atUs + Number(fieldsOf(lookup.reply).ttlUs) - atUs;
	if (download.isStalled && (tries.length === 1 || (wasSilent && !isBlind && leftUs < briefCacheUs)))
		return reasonAt(
			viewer,
			"edge.bufferEmpty",
			"The buffer runs out",
			`while ${viewer} waits for ${server}, ${which}.`,
		);
	if (addressesIn(lookup.reply).join() !== server) return null;
	if (wasSilent && !hasNoticed) {
		const detail = isBlind ? "it makes no health checks." : "its health checks have not shown a fault.";
		return reasonAt(lookup.to, "edge.wrongAddress", `${lookup.to} sends ${viewer} to ${server}:`, detail);
	}

	if (!(leftUs > 0)) return reasonAt(viewer, "edge.oldAddress", stays, "it has not been given another address.");
	return reasonAt(
		viewer,
		"edge.cachedAddress",
		stays,
		`its cached address is valid for another ${formatAccountDuration(leftUs)}.`,
	);
}

function explainDownload(download: Download, scene: Scene): Tale | null {
	const { viewer, path, atUs, isStalled } = download;
	const { log } = scene;
	const title = isStalled ? "Why the film stops" : "Why this download is stuck";
	const tale = (reason: NodeReason | null, ...passages: NonNullable<Tale["path"]>): Tale | null =>
		reason && { title, reasons: [reason], path: passages, atUs };
	const requests = path.filter(({ name, isReply }) => name === requestMessage && !isReply);
	const tries = requests.filter(({ from }) => from === viewer);
	const last = tries.at(-1);
	const fetch = requests.findLast(({ to }) => scene.nodesOf(originServiceName).includes(to));
	if (fetch !== undefined && silenceClause(scene, fetch, atUs) !== null) {
		const { from, to } = fetch;
		const detail = `it needs ${to}, ${whichClause(scene, [to], atUs)}.`;
		const passed = requests.findLast((one) => one.to === from && one.index < fetch.index) ?? last ?? fetch;
		const messages = [...tries.filter(({ index }) => index < passed.index).slice(-1), passed];
		const asking = { text: `${viewer} asks for a part of the film, and the request reaches ${from}.`, messages };
		return tale(reasonAt(from, "edge.noOrigin", `${from} has a cache miss:`, detail), asking, { messages: [fetch] });
	}
	const lookups = log.messages(upTo(atUs, lookBackUs), resolveMessage).filter(({ from }) => from === viewer);
	const answeredBy = (byUs: number) => lookups.findLast(({ reply }) => hasArrived(reply, byUs));
	const latest = answeredBy(atUs);
	const lookup = addressesIn(latest?.reply ?? null).length === 0 ? latest : answeredBy(last?.atUs ?? atUs);
	if (lookup !== undefined && addressesIn(lookup.reply).length === 0) {
		const reason = reasonAt(
			lookup.to,
			"edge.noAddress",
			`${lookup.to} has no address:`,
			"it knows no working server for this name.",
		);
		return tale(reason, { messages: [lookup] });
	}
	if (lookup !== undefined && last !== undefined && silenceClause(scene, last, atUs) !== null) {
		const asking = { text: `${viewer} asks ${lookup.to} which server to use.`, messages: [lookup] };
		const messages = tries.filter(({ to, index }) => to === last.to && index > lookup.index);
		return tale(whyThisServer(tries, lookup, download, scene), asking, { messages });
	}
	const transitUs = (reply: LoggedMessage): number => Math.min(reply.endUs ?? atUs, atUs) - reply.atUs;
	const slow = tries.findLast(({ reply }) => reply && reply.fate !== "held" && transitUs(reply) >= slowTransitUs);
	if (!slow?.reply) return null;
	const detail = `a segment from ${slow.to} spends at least ${formatAccountDuration(transitUs(slow.reply))} in transit.`;
	const text = `${viewer} asks ${slow.to} for the next segment of the film, and ${slow.to} sends it.`;
	return tale(reasonAt(viewer, "edge.slowLink", `The network is too slow for ${viewer}:`, detail), {
		text,
		messages: [slow],
	});
}

function explainBusyOrigin(scene: Scene): Tale | null {
	const { node = "", atUs = 0 } = scene.check?.evidence ?? {};
	const edges = scene.nodesOf("edge");
	if (!scene.nodesOf(originServiceName).includes(node) || scene.check?.subject !== "") return null;
	if (!edges.every((edge) => settingsOf(scene, { node: edge, service: "edge" }, asMap).cache === "off")) return null;
	const fetches = scene.log.messages(upTo(atUs, usPerSecond), requestMessage).filter(({ to }) => to === node);
	const messages = [...new Map(fetches.map((fetch) => [fetch.from, fetch])).values()];
	const text = `In the last second, the edge servers sent ${pluralise(fetches.length, "request")} to ${node}.`;
	const reason = reasonAt(node, "edge.noCache", `${node} does all the work:`, "the edge servers have no cache.");
	return { title: "Why the origin is busy", reasons: [reason], path: [{ text, messages }], atUs };
}

export const edgeStoryteller: Storyteller = {
	messages: {
		[resolveMessage]: (message) => {
			if (!message.isReply) return { label: "which server?" };
			const [address] = addressesIn(message);
			return { label: address ?? "no address", isRefusal: address === undefined };
		},
	},
	explain(scene) {
		const download = downloadOf(scene);
		return explainBusyOrigin(scene) ?? (download && explainDownload(download, scene));
	},
};
