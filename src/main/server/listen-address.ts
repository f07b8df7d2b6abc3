/**
 * Resolves the web host's listen address and the Host headers that match it. Wildcard addresses are rejected: browsers
 * cannot open 0.0.0.0, and exposing the server to a network should be a deliberate choice.
 */
import { lookup } from "node:dns/promises";
import { BlockList, isIPv6, type Socket } from "node:net";
import { networkInterfaces } from "node:os";
import { QuorateError } from "../../shared/errors.ts";

export interface ListenAddress {
	/** IP address to bind. */
	readonly address: string;
	/** Host name as it appears in a URL. */
	readonly name: string;
	/** True for a loopback address. */
	readonly isLocal: boolean;
}

const loopback = new BlockList();
loopback.addSubnet("127.0.0.0", 8, "ipv4");
loopback.addAddress("::1", "ipv6");

const wildcard = new BlockList();
wildcard.addAddress("0.0.0.0", "ipv4");
wildcard.addAddress("::", "ipv6");

/** Browsers omit this port from the Host header. */
const defaultHttpPort = 80;

/** This computer's non-loopback IPv4 addresses. */
function externalAddresses(): readonly string[] {
	return Object.values(networkInterfaces())
		.flatMap((addresses) => addresses ?? [])
		.filter(({ internal, family }) => !internal && family === "IPv4")
		.map(({ address }) => address);
}

/** @throws QuorateError `usage` if `input` is invalid or a wildcard */
export async function resolveListenAddress(
	input: string,
	listAlternatives: () => readonly string[] = externalAddresses,
): Promise<ListenAddress> {
	const resolved = input.trim() === "" ? null : await lookup(input).catch(() => null);
	const name = resolved === null ? undefined : URL.parse(`http://${isIPv6(input) ? `[${input}]` : input}/`)?.hostname;
	if (resolved === null || name === undefined || name === "") {
		throw new QuorateError(
			"usage",
			`${input.trim() === "" ? "An empty text" : input} is not an address of this computer`,
			{
				advice: "Example: --address 192.168.1.5",
			},
		);
	}
	const { address } = resolved;
	const family = resolved.family === 6 ? "ipv6" : "ipv4";
	if (wildcard.check(address, family)) {
		const [first = "192.168.1.5", ...rest] = listAlternatives();
		throw new QuorateError("usage", `${input} stands for all networks of this computer; a browser cannot open it`, {
			advice: `Use the address that other computers use for this one: --address ${[first, ...rest].join(" or --address ")}`,
		});
	}
	return { address, name, isLocal: loopback.check(address, family) };
}

/** A computer reaches one of its own addresses from that address, or from the first loopback address. */
export const isFromThisComputer = ({ remoteAddress, localAddress }: Socket): boolean =>
	remoteAddress !== undefined && [localAddress, "127.0.0.1", "::1"].includes(remoteAddress);

/** Accepted values of the Host header; the first is used in the printed URL. */
export function acceptedHosts({ name, address, isLocal }: ListenAddress, port: number): readonly string[] {
	const names = new Set([name, isIPv6(address) ? `[${address}]` : address, ...(isLocal ? ["localhost"] : [])]);
	return [...names].flatMap((host) => (port === defaultHttpPort ? [host, `${host}:${port}`] : [`${host}:${port}`]));
}
