/**
 * Exports messages as packets for Wireshark. Each node is a named address with an interface. A message is a datagram
 * that leaves one interface and arrives at another, in simulation microseconds. A lost message ends as a packet on the
 * interface `network`, with the reason in its comment. Other events are omitted.
 */

import { oneLine } from "../../../shared/events/preview.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { NameResolver } from "../../../shared/projection/named-fields.ts";
import {
	type ExportMetadata,
	formatMetadataLine,
	serialiseMetadataAscii,
} from "../../../shared/session/export-metadata.ts";
import { buildMetadata } from "../metadata.ts";
import { type SentMessage, SentMessages } from "../sent-messages.ts";
import {
	decodeEvent,
	type ExportFilter,
	type ExportSource,
	type IndexedEvent,
	matchesFilter,
	toEventQuery,
} from "../source.ts";
import {
	datagram,
	enhancedPacket,
	interfaceDescription,
	nameResolution,
	type Option,
	payloadBytesMax,
	sectionHeader,
	textOption,
	uint32Option,
} from "./pcapng-blocks.ts";
import { bodyValue, valueJson } from "./value-json.ts";

const optionCodes = {
	comment: 1,
	applicationName: 4,
	interfaceName: 2,
	interfaceDescription: 3,
	address: 4,
	resolution: 9,
	flags: 2,
} as const;
const titleCharsMax = 500;
/** Keeps the metadata comment below the length limit of a text option. */
const metadataCharsMax = 3_900;
const inbound = 1;
const outbound = 2;
/** No Wireshark dissector claims this port. */
export const messagePort = 47_001;

/** Addresses count up from 10.0.0.1. */
function addressOf(node: number): Uint8Array {
	const number = (node + 1) & 0xffff;
	return Uint8Array.of(10, 0, number >>> 8, number & 0xff);
}

function interfaces(plan: Plan): readonly Buffer[] {
	const resolution: Option = { code: optionCodes.resolution, bytes: Uint8Array.of(6) };
	const nodeInterfaces = plan.nodes.map(({ name, role }, node) =>
		interfaceDescription([
			textOption(optionCodes.interfaceName, name),
			textOption(optionCodes.interfaceDescription, role),
			{ code: optionCodes.address, bytes: Buffer.concat([addressOf(node), Uint8Array.of(255, 255, 0, 0)]) },
			resolution,
		]),
	);
	return [
		...nodeInterfaces,
		interfaceDescription([
			textOption(optionCodes.interfaceName, "network"),
			textOption(optionCodes.interfaceDescription, "lost and held messages"),
			resolution,
		]),
	];
}

class PacketWriter {
	readonly #source: ExportSource;
	readonly #names: NameResolver;
	readonly #messages = new SentMessages();

	readonly #metadata: ExportMetadata;

	constructor(source: ExportSource, metadata: ExportMetadata) {
		this.#source = source;
		this.#metadata = metadata;
		this.#names = new NameResolver(source.plan);
	}

	*head(): Generator<Buffer> {
		const { plan } = this.#source;
		const description = `${oneLine(plan.title, titleCharsMax)}\n${formatMetadataLine(this.#metadata)}\nTimes are simulation times. The run starts at 1970-01-01 00:00.`;
		const metadataText = serialiseMetadataAscii(this.#metadata, metadataCharsMax);
		yield sectionHeader([
			textOption(optionCodes.comment, description),
			textOption(optionCodes.comment, metadataText),
			textOption(optionCodes.applicationName, "Quorate"),
		]);
		yield* interfaces(plan);
		if (plan.nodes.length > 0)
			yield nameResolution(plan.nodes.map(({ name }, node) => ({ address: addressOf(node), name })));
	}

	/** @returns the packet for a visible message event, otherwise undefined */
	apply(event: IndexedEvent, isVisible: boolean): Buffer | undefined {
		const { kind, node, fields } = event;
		const sequence = Number(fields.sequence);
		const sender = kind === "messageDelivered" ? Number(fields.from) : node;
		const tracked = kind.startsWith("message") ? this.#messages.get(sender, sequence) : undefined;
		this.#messages.apply(event);
		if (!isVisible) return undefined;
		switch (kind) {
			case "messageSent":
				return this.#packet(event, this.#messages.get(node, sequence), {
					interface: node,
					direction: outbound,
					from: node,
					to: Number(fields.to),
				});
			case "messageDelivered":
				return this.#packet(event, tracked, { interface: node, direction: inbound, from: sender, to: node });
			case "messageDropped":
				return this.#packet(event, tracked, {
					interface: this.#networkInterface,
					direction: 0,
					from: node,
					to: Number(fields.to),
				});
			case "messageDuplicated":
			case "messageHeld":
				return this.#packet(event, tracked, {
					interface: this.#networkInterface,
					direction: 0,
					from: node,
					to: tracked?.to ?? -1,
				});
			default:
				return undefined;
		}
	}

	get #networkInterface(): number {
		return this.#source.plan.nodes.length;
	}

	#packet(
		event: IndexedEvent,
		message: SentMessage | undefined,
		route: { readonly interface: number; readonly direction: number; readonly from: number; readonly to: number },
	): Buffer {
		const isKnownInterface = route.interface >= 0 && route.interface <= this.#networkInterface;
		const bytes = datagram({
			source: addressOf(route.from),
			destination: addressOf(route.to),
			port: messagePort,
			identification: Number(event.fields.sequence),
			payload: this.#payload(event, message, route.from),
		});
		const options = [
			textOption(optionCodes.comment, this.#comment(event, message, route)),
			...(route.direction === 0 ? [] : [uint32Option(optionCodes.flags, route.direction)]),
		];
		return enhancedPacket({
			interface: isKnownInterface ? route.interface : this.#networkInterface,
			atUs: event.atUs,
			bytes,
			options,
		});
	}

	#comment(
		event: IndexedEvent,
		message: SentMessage | undefined,
		route: { readonly from: number; readonly to: number },
	): string {
		const name = this.#names.name(message?.sent ?? event) ?? "message";
		const summary = `${name} ${this.#names.node(route.from) ?? "?"} -> ${this.#names.node(route.to) ?? "?"}`;
		switch (event.kind) {
			case "messageSent":
				return summary;
			case "messageDelivered":
				return `${summary}, delivered after ${event.atUs - Number(event.fields.sentUs)} us`;
			case "messageDropped":
				return `${summary}, lost: ${String(event.fields.reason)}`;
			default:
				return `${summary}, ${eventText(event, this.#source.plan)}`;
		}
	}

	/** The message as a JSON object. `body` is null if the send event is not in the log. */
	#payload(event: IndexedEvent, message: SentMessage | undefined, from: number): Buffer {
		const name = this.#names.name(message?.sent ?? event);
		const inReplyTo = Number((message?.sent ?? event).fields.inReplyTo ?? 0);
		const head = {
			kind: name,
			message: `${this.#names.node(from) ?? "?"}#${Number(event.fields.sequence)}`,
			...(Number(event.fields.copy ?? 0) > 0 ? { copy: Number(event.fields.copy) } : {}),
			...(inReplyTo === 0 ? {} : { inReplyTo }),
		};
		const body = message === undefined ? "null" : valueJson(bodyValue(message.sent));
		const payload = Buffer.from(`${JSON.stringify(head).slice(0, -1)},"body":${body}}`, "utf8");
		if (payload.length <= payloadBytesMax) return payload;
		return Buffer.from(
			JSON.stringify({ ...head, body: { $tooLong: { bytes: payload.length, begin: body.slice(0, 8_192) } } }),
			"utf8",
		);
	}
}

export function* pcapngBytes(source: ExportSource, filter: ExportFilter): Generator<Uint8Array | string> {
	const writer = new PacketWriter(source, buildMetadata(source, filter, "pcapng"));
	yield* writer.head();
	const { fromUs: _, ...queryFromStart } = toEventQuery(filter); // messages sent before the range may arrive inside it
	let scannedCount = 0;
	for (const stored of source.events(queryFromStart)) {
		if (++scannedCount % 1_024 === 0) yield "";
		const packet = writer.apply(decodeEvent(stored), matchesFilter(stored, filter, source.plan));
		if (packet !== undefined) yield packet;
	}
}
