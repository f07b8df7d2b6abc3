/** An independent pcapng parser that validates the block structure. Shares no code with the exporter. */

export interface PcapPacket {
	readonly interface: number;
	readonly atUs: bigint;
	readonly bytes: Buffer;
	readonly comment: string;
	readonly flags: number;
}

export interface PcapInterface {
	readonly name: string;
	readonly description: string;
	/** IPv4 address followed by the netmask; empty if absent. */
	readonly address: string;
}

export interface PcapFile {
	/** Comments of the section header. */
	readonly sectionComments: readonly string[];
	readonly application: string;
	readonly interfaceDetails: readonly PcapInterface[];
	readonly interfaces: readonly string[];
	readonly names: ReadonlyMap<string, string>;
	readonly packets: readonly PcapPacket[];
}

const padded = (length: number): number => Math.ceil(length / 4) * 4;

const commentCode = 1;

/** @param comments collects all comments, the only option that may repeat */
function parseOptions(bytes: Buffer, comments: string[] = []): ReadonlyMap<number, Buffer> {
	const options = new Map<number, Buffer>();
	for (let offset = 0; offset < bytes.length;) {
		const code = bytes.readUInt16LE(offset);
		const length = bytes.readUInt16LE(offset + 2);
		if (code === 0) {
			if (length !== 0 || offset + 4 !== bytes.length) throw new Error("malformed end-of-options marker");
			return options;
		}
		if (code === commentCode) comments.push(bytes.subarray(offset + 4, offset + 4 + length).toString("utf8"));
		options.set(code, bytes.subarray(offset + 4, offset + 4 + length));
		offset += 4 + padded(length);
	}
	if (bytes.length > 0) throw new Error("missing end-of-options marker");
	return options;
}

function parseNameRecords(body: Buffer): readonly (readonly [string, string])[] {
	const names: (readonly [string, string])[] = [];
	for (let offset = 0; ;) {
		const type = body.readUInt16LE(offset);
		const length = body.readUInt16LE(offset + 2);
		if (type === 0) return names;
		const value = body.subarray(offset + 4, offset + 4 + length);
		if (type !== 1 || value.at(-1) !== 0) throw new Error("invalid name resolution record");
		names.push([[...value.subarray(0, 4)].join("."), value.subarray(4, -1).toString("utf8")]);
		offset += 4 + padded(length);
	}
}

/**
 * Validates the IPv4 checksum (the one's complement sum of the header's 16-bit words is 0xffff) and the IP and UDP
 * lengths.
 */
function checkHeader(packet: Buffer): void {
	let sum = 0;
	for (let offset = 0; offset < 20; offset += 2) sum += packet.readUInt16BE(offset);
	while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
	if (sum !== 0xffff) throw new Error("the header's checksum is wrong");
	if (packet.readUInt16BE(2) !== packet.length || packet.readUInt16BE(24) !== packet.length - 20)
		throw new Error("the lengths of the headers are wrong");
}

/** @throws Error describing the first format violation */
export function parsePcapng(file: Buffer): PcapFile {
	const interfaceDetails: PcapInterface[] = [];
	const sectionComments: string[] = [];
	let section: ReadonlyMap<number, Buffer> = new Map();
	const names = new Map<string, string>();
	const packets: PcapPacket[] = [];
	for (let offset = 0; offset < file.length;) {
		const type = file.readUInt32LE(offset);
		const length = file.readUInt32LE(offset + 4);
		if (length % 4 !== 0 || offset + length > file.length || file.readUInt32LE(offset + length - 4) !== length)
			throw new Error(`the block at ${offset} has an invalid length`);
		const body = file.subarray(offset + 8, offset + length - 4);
		if (offset === 0 && (type !== 0x0a0d0d0a || body.readUInt32LE(0) !== 0x1a2b3c4d))
			throw new Error("the file does not start with a section header");
		if (type === 1) {
			const options = parseOptions(body.subarray(8));
			if (options.get(9)?.[0] !== 6) throw new Error("the timestamp resolution is not microseconds");
			if (body.readUInt16LE(0) !== 101) throw new Error("the link type is not raw IP");
			const text = (code: number): string => options.get(code)?.toString("utf8") ?? "";
			interfaceDetails.push({ name: text(2), description: text(3), address: [...(options.get(4) ?? [])].join(".") });
		} else if (type === 4) for (const [address, name] of parseNameRecords(body)) names.set(address, name);
		else if (type === 6) {
			const captured = body.readUInt32LE(12);
			const bytes = body.subarray(20, 20 + captured);
			checkHeader(bytes);
			const options = parseOptions(body.subarray(20 + padded(captured)));
			packets.push({
				interface: body.readUInt32LE(0),
				atUs: (BigInt(body.readUInt32LE(4)) << 32n) | BigInt(body.readUInt32LE(8)),
				bytes,
				comment: options.get(1)?.toString("utf8") ?? "",
				flags: options.get(2)?.readUInt32LE() ?? 0,
			});
		} else if (type === 0x0a0d0d0a) section = parseOptions(body.subarray(16), sectionComments);
		else throw new Error(`unexpected block type ${type}`);
		offset += length;
	}
	return {
		sectionComments,
		application: section.get(4)?.toString("utf8") ?? "",
		interfaceDetails,
		interfaces: interfaceDetails.map(({ name }) => name),
		names,
		packets,
	};
}
