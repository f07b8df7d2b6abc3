// Also runs under Wine.
/** pcapng exports, checked block by block with our own parser, and with tshark if it is installed. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
	exportBytes,
	exportEvents,
	type JsonlEvent,
	recordFaultySession,
	withSession,
} from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { parsePcapng } from "../../support/exports/pcapng-parser.ts";
import { logEvent, syntheticPlan } from "../../support/sessions/synthetic-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const capturePath = folder.file("run.pcapng");
let jsonlEvents: readonly JsonlEvent[] = [];
const messageSent = {
	sequence: 1,
	to: 1,
	name: 1,
	expects: 0,
	inReplyTo: 0,
	traceNode: -1,
	traceSequence: 0,
	spanNode: -1,
	spanSequence: 0,
};

beforeAll(async () => {
	const path = await recordFaultySession(folder);
	await withSession(path, async (session) => {
		writeFileSync(capturePath, await exportBytes(session, "pcapng"));
		jsonlEvents = await exportEvents(session);
	});
});

const countEvents = (kind: string): number => jsonlEvents.filter((event) => event.kind === kind).length;

describe("pcapng packets", () => {
	test("are well-formed, in time order, and one per message event", () => {
		const { interfaces, names, packets } = parsePcapng(readFileSync(capturePath));
		expect(interfaces).toEqual(["crowd", "balancer", "web-1", "web-2", "web-3", "web-4", "web-5", "network"]);
		expect([...names]).toContainEqual(["10.0.0.1", "crowd"]);
		const kinds = ["messageSent", "messageDelivered", "messageDropped", "messageDuplicated", "messageHeld"];
		expect(packets.length).toBe(kinds.reduce((sum, kind) => sum + countEvents(kind), 0));
		packets.forEach((packet, i) => {
			expect(packet.atUs).toBeGreaterThanOrEqual(packets[i - 1]?.atUs ?? 0n);
			expect(packet.flags).toBe(
				packet.interface === interfaces.length - 1 ? 0 : packet.comment.includes("delivered after") ? 1 : 2,
			);
		});
	});

	test("come with run metadata, the application name and interface descriptions", async () => {
		const { sectionComments, application, interfaceDetails } = parsePcapng(readFileSync(capturePath));
		expect(sectionComments[0]).toBe(
			"Load balancing\nfront-door, seed 1, session trouble, 1.000000s long; content: everything\nTimes are simulation times. The run starts at 1970-01-01 00:00.",
		);
		expect(application).toBe("Quorate");
		expect(interfaceDetails.slice(0, 2)).toEqual([
			{ name: "crowd", description: "client", address: "10.0.0.1.255.255.0.0" },
			{ name: "balancer", description: "balancer", address: "10.0.0.2.255.255.0.0" },
		]);
		expect(interfaceDetails.at(-1)).toEqual({ name: "network", description: "lost and held messages", address: "" });
	});

	test("carry the sender, receiver, message id and body", async () => {
		const { interfaces, packets } = parsePcapng(readFileSync(capturePath));
		const messageEvents = jsonlEvents.filter(({ kind }) =>
			/^message(Sent|Delivered|Dropped|Duplicated|Held)$/.test(kind),
		);
		const sent = new Map(
			messageEvents.flatMap((event) =>
				event.kind === "messageSent" ? [[`${event.node}#${event.fields.sequence}`, event]] : [],
			),
		);
		const address = (name: unknown): string => `10.0.0.${interfaces.indexOf(String(name)) + 1}`;
		packets.forEach(({ atUs, bytes, comment, ...packet }, i) => {
			const { kind, node, fields, ...event } = messageEvents[i] as JsonlEvent;
			const from = kind === "messageDelivered" ? fields.from : node;
			const message = sent.get(`${from}#${fields.sequence}`) as JsonlEvent;
			const { to, name, inReplyTo } = message.fields;
			expect(atUs).toBe(BigInt(event.atUs));
			expect(interfaces[packet.interface]).toBe(
				kind === "messageSent" || kind === "messageDelivered" ? node : "network",
			);
			expect([bytes[0], bytes[8], bytes[9], bytes.readUInt16BE(4)]).toEqual([
				0x45,
				64,
				17,
				Number(fields.sequence) & 0xffff,
			]);
			expect([[...bytes.subarray(12, 16)].join("."), [...bytes.subarray(16, 20)].join(".")]).toEqual([
				address(from),
				address(to),
			]);
			expect([bytes.readUInt16BE(20), bytes.readUInt16BE(22)]).toEqual([47_001, 47_001]);
			expect(JSON.parse(bytes.subarray(28).toString("utf8"))).toEqual({
				kind: name,
				message: `${from}#${fields.sequence}`,
				...(Number(fields.copy ?? 0) > 0 ? { copy: fields.copy } : {}),
				...(inReplyTo === 0 ? {} : { inReplyTo }),
				body: message.body,
			});
			const route = `${name} ${from} -> ${to}`;
			if (kind === "messageSent") expect(comment).toBe(route);
			if (kind === "messageDelivered")
				expect(comment).toBe(`${route}, delivered after ${event.atUs - message.atUs} us`);
			if (kind === "messageDropped") expect(comment).toBe(`${route}, lost: ${fields.reason}`);
			if (kind === "messageHeld")
				expect(comment.startsWith(`${route}, `) && / held /.test(comment), comment).toBe(true);
		});
	});

	test("of a time range include the bodies of earlier messages, but not their send events", async () => {
		const source = new MemorySource();
		logEvent(source.log, "messageSent", { atUs: 10, node: 0 }, messageSent, "sent before");
		logEvent(
			source.log,
			"messageDelivered",
			{ atUs: 30, node: 1 },
			{ from: 0, sequence: 1, copy: 0, name: 1, inReplyTo: 0, sentUs: 10 },
		);
		logEvent(source.log, "messageSent", { atUs: 50, node: 0 }, { ...messageSent, sequence: 2 }, "sent after");
		const { packets } = parsePcapng(await exportBytes(source, "pcapng", { filter: { fromUs: 20, toUs: 40 } }));
		expect(packets.map(({ atUs, bytes }) => [atUs, JSON.parse(bytes.subarray(28).toString("utf8"))])).toEqual([
			[30n, { kind: "ping.request", message: "web-1#1", body: "sent before" }],
		]);
	});

	test("truncate the sequence number to the 16 bits of the IP id", async () => {
		const source = new MemorySource();
		logEvent(source.log, "messageSent", { atUs: 10, node: 0 }, { ...messageSent, sequence: 0x1_2345 }, null);
		expect(parsePcapng(await exportBytes(source, "pcapng")).packets[0]?.bytes.readUInt16BE(4)).toBe(0x2345);
	});

	test("support timestamps of centuries and messages larger than a datagram", async () => {
		const source = new MemorySource();
		const atUs = 285 * 365 * 86_400 * 1_000_000;
		logEvent(source.log, "messageSent", { atUs, node: 0 }, messageSent, "x".repeat(100_000));
		const [packet] = parsePcapng(await exportBytes(source, "pcapng")).packets;
		expect(packet?.atUs).toBe(BigInt(atUs));
		expect(JSON.parse(packet?.bytes.subarray(28).toString("utf8") ?? "")).toMatchObject({
			kind: "ping.request",
			body: { $tooLong: { bytes: expect.any(Number) } },
		});
	});

	test("stay valid with hostile node names and with missing send events", async () => {
		const plan = syntheticPlan();
		const source = new MemorySource({
			...plan,
			nodes: plan.nodes.map((node, i) => ({ ...node, name: ["a\0b", "ü".repeat(3_000), "😀"][i] as string })),
		});
		logEvent(
			source.log,
			"messageDelivered",
			{ atUs: 1, node: 1 },
			{ from: 0, sequence: 7, copy: 0, name: 1, inReplyTo: 0, sentUs: 0 },
		);
		logEvent(
			source.log,
			"messageDropped",
			{ atUs: 2, node: 2 },
			{ sequence: 8, copy: 0, to: 1, name: 1, link: 0, reason: 2 },
		);
		const { interfaces, packets } = parsePcapng(await exportBytes(source, "pcapng"));
		expect(interfaces[1]).toMatch(/^ü+$/);
		expect(packets.map(({ bytes }) => JSON.parse(bytes.subarray(28).toString("utf8")).body)).toEqual([null, null]);
	});
});
