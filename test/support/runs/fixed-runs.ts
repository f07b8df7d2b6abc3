/**
 * Fixed runs are golden-file tests: short runs whose expected events are stored in test/fixtures/fixed-runs, one file
 * each. Rerunning them detects a behaviour change and attributes it to the part (the kernel or a service) that caused
 * the first differing event. The plan is stored too, because a saved session is verified against its own plan.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { engineVersion } from "../../../src/core/event-log.ts";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { registry } from "../../../src/os/registry.ts";
import { canonicalJson } from "../../../src/shared/encoding/canonical-json.ts";
import {
	type DecodedEvent,
	decodeRecord,
	readUs,
	recordAtWord,
	recordLengthWord,
	recordNodeWord,
} from "../../../src/shared/events/event-record.ts";
import { eventSchema } from "../../../src/shared/events/event-schema.ts";
import { type Plan, toStoredPlan } from "../../../src/shared/plan/plan.ts";
import { latestSandboxVersion } from "../../../src/shared/program/sandbox-version.ts";
import { eventText } from "../../../src/shared/projection/event-text.ts";
import { formatTimestamp } from "../../../src/shared/time-text.ts";
import { eventsMax, fixedPlans } from "./fixed-plans.ts";
import { runPlan } from "./lab-run.ts";

const folder = new URL("../../fixtures/fixed-runs/", import.meta.url);
const seed = 1;
const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
/** An event's signature has two characters: its node, and a hash of its record. */
const charsPerEvent = 2;
const eventsPerLine = 60;

const kernelPart = "kernel";

interface FixedRun {
	readonly untilUs: number;
	readonly fingerprint: string;
	readonly events: readonly string[];
	readonly plan: Plan;
}

/** A run whose events have changed. */
export interface Change {
	readonly run: string;
	/** The parts that can be the cause. */
	readonly parts: readonly string[];
	/** The first event that differs. */
	readonly event: string;
}

/** Version by part name. */
export type Versions = { readonly [part: string]: number };

export const storedRuns: readonly string[] = readdirSync(folder)
	.map((name) => name.replace(/\.json$/, ""))
	.sort();

export const versions: Versions = {
	[kernelPart]: engineVersion,
	sandbox: latestSandboxVersion,
	...Object.fromEntries([...registry.values()].map((service) => [service.name, service.version])),
};

const releasedFile = new URL("../../fixtures/fixed-runs-released.json", import.meta.url);
/** Versions in the latest release. A higher version is unreleased, so its behaviour may still change. */
const releasedVersions = JSON.parse(readFileSync(releasedFile, "utf8")) as Versions;

export function isVersionBumped(part: string): boolean {
	return (versions[part] ?? 0) > (releasedVersions[part] ?? 0);
}

export function recordRelease(): void {
	writeFileSync(releasedFile, `${JSON.stringify(versions, null, "\t")}\n`);
}

export function formatAdvice({ run, parts, event }: Change): string {
	const summary = `${parts.join(" or ")} changed its behaviour. First differing event in run ${run}: ${event}`;
	const command = "node scripts/keep-fixed-runs.ts";
	if (parts.some(isVersionBumped)) return `${summary}\nIts version is already bumped. Store the new events: ${command}`;
	return `${summary}
If this is unintended, fix it: saved sessions would no longer verify. If it is intended, bump the \`version\` of the part that
changed (a service: in its definition; the kernel: \`engineVersion\` in src/core/event-log.ts), then: ${command}
If another part is the cause, bump its version and name it: ${command} --part NAME`;
}

class Recorder implements EventObserver {
	readonly records: Int32Array[] = [];
	readonly #max: number;

	constructor(max = Number.POSITIVE_INFINITY) {
		this.#max = max;
	}

	onEvent(words: Int32Array, start: number): void {
		if (this.records.length < this.#max)
			this.records.push(words.slice(start, start + (words[start + recordLengthWord] as number)));
	}

	signatures(): string {
		return this.records
			.map((record) => `${alphabet[((record[recordNodeWord] as number) + 1) & 63]}${alphabet[hashRecord(record) & 63]}`)
			.join("");
	}
}

function hashRecord(record: Int32Array): number {
	let hash = record.length;
	for (const word of record) {
		hash = Math.imul(hash ^ word, 0x9e3779b1);
		hash ^= hash >>> 15;
	}
	return hash;
}

function runFileUrl(run: string): URL {
	return new URL(`${run}.json`, folder);
}

const atUsOf = (record: Int32Array): number => readUs(record, recordAtWord);

export function readRun(run: string): FixedRun {
	return JSON.parse(readFileSync(runFileUrl(run), "utf8")) as FixedRun;
}

export function readRunServices(run: string): readonly string[] {
	return readRun(run).plan.nodes.flatMap(({ services }) => services.map(({ service }) => service));
}

/** Runs the plan and stores its events as the expected ones. */
export function storeRun(run: string): void {
	const plan = (fixedPlans[run] as () => Plan)();
	const probeRecorder = new Recorder(eventsMax(run) + 1);
	runPlan(plan, seed, { observers: [probeRecorder] });
	const firstExcludedRecord = probeRecorder.records[eventsMax(run)];
	const untilUs = firstExcludedRecord === undefined ? plan.untilUs : atUsOf(firstExcludedRecord);
	const recorder = new Recorder();
	const { fingerprint } = runPlan(plan, seed, { untilUs, observers: [recorder] });
	const events = recorder.signatures().match(new RegExp(`.{1,${eventsPerLine * charsPerEvent}}`, "g")) ?? [];
	const lines = events.map((line) => `\t\t"${line}"`).join(",\n");
	const text = `{\n\t"untilUs": ${untilUs},\n\t"fingerprint": "${fingerprint}",\n\t"events": [\n${lines}\n\t],\n\t"plan": ${canonicalJson(toStoredPlan(plan))}\n}\n`;
	writeFileSync(runFileUrl(run), text);
}

/** Reruns a fixed run. Returns null if nothing changed. */
export function detectChange(run: string, observers: readonly EventObserver[] = []): Change | null {
	const { plan, untilUs, fingerprint, events } = readRun(run);
	const recorder = new Recorder();
	if (runPlan(plan, seed, { untilUs, observers: [recorder, ...observers] }).fingerprint === fingerprint) return null;
	const { node, index } = firstDifference(events.join(""), recorder.signatures());
	const name = plan.nodes[node]?.name ?? "the network";
	const record = recorder.records[index];
	if (record === undefined)
		return { run, parts: servicesAt(plan, node), event: `an event of ${name} does not happen any more` };
	const event = decodeRecord(record, 0) as DecodedEvent;
	return { run, parts: suspectParts(event, plan), event: `${formatTimestamp(event.atUs)} ${eventText(event, plan)}` };
}

/**
 * Finds the node whose own event sequence diverges first, and that event's index in the new run (-1 if it is missing).
 * Compares per node, because a missing event shifts the whole log and would blame another node.
 */
function firstDifference(before: string, after: string): { readonly node: number; readonly index: number } {
	const oldByNode = groupByNode(before);
	const newByNode = groupByNode(after);
	let first = { position: Number.POSITIVE_INFINITY, node: -1, index: -1 };
	for (const node of new Set([...oldByNode.keys(), ...newByNode.keys()])) {
		const oldEvents = oldByNode.get(node) ?? [];
		const newEvents = newByNode.get(node) ?? [];
		const mismatch = Array.from({ length: Math.max(oldEvents.length, newEvents.length) }).findIndex(
			(_, i) => oldEvents[i]?.hashChar !== newEvents[i]?.hashChar,
		);
		if (mismatch < 0) continue;
		const position = Math.min(
			oldEvents[mismatch]?.index ?? Number.POSITIVE_INFINITY,
			newEvents[mismatch]?.index ?? Number.POSITIVE_INFINITY,
		);
		if (position < first.position) first = { position, node, index: newEvents[mismatch]?.index ?? -1 };
	}
	return first;
}

function groupByNode(text: string): Map<number, { readonly index: number; readonly hashChar: string }[]> {
	const byNode = new Map<number, { readonly index: number; readonly hashChar: string }[]>();
	for (let offset = 0; offset < text.length; offset += charsPerEvent) {
		const node = alphabet.indexOf(text[offset] as string) - 1;
		const nodeEvents = byNode.get(node) ?? [];
		byNode.set(node, nodeEvents);
		nodeEvents.push({ index: offset / charsPerEvent, hashChar: text[offset + 1] as string });
	}
	return byNode;
}

function servicesAt(plan: Plan, node: number): readonly string[] {
	const services = plan.nodes[node]?.services.map(({ service }) => service) ?? [];
	return services.length === 0 ? [kernelPart] : services;
}

/** The services that may have caused an event, or the kernel. */
function suspectParts({ kind, node, fields }: DecodedEvent, plan: Plan): readonly string[] {
	const isFromService =
		eventSchema[kind].class === "node" ||
		kind === "messageSent" ||
		(kind === "nodeCrashed" && fields.reason !== "command");
	if (!isFromService) return [kernelPart];
	const all = servicesAt(plan, node);
	const name = typeof fields.name === "number" ? plan.names[fields.name] : undefined;
	const declaring = all.filter((service) => name !== undefined && registry.get(service)?.names.includes(name));
	return declaring.length === 0 ? all : declaring;
}
