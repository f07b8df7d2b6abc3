import type { IncomingMessage } from "node:http";
import { describe, expect, test } from "vitest";
import { AccessControl } from "./access.ts";
import { acceptedHosts, resolveListenAddress } from "./listen-address.ts";

const externalAddresses = (): readonly string[] => ["192.168.1.5", "10.0.0.3"];

describe("the listen address", () => {
	test.each([
		["127.0.0.1", "127.0.0.1", "127.0.0.1", true],
		["127.0.0.2", "127.0.0.2", "127.0.0.2", true],
		["::1", "::1", "[::1]", true],
		["0:0:0:0:0:0:0:1", "0:0:0:0:0:0:0:1", "[::1]", true],
		["192.168.1.5", "192.168.1.5", "192.168.1.5", false],
		["2001:DB8::5", "2001:DB8::5", "[2001:db8::5]", false],
	])(
		"%s is accepted, normalised as in a URL, and classified as loopback or not",
		async (input, address, name, isLocal) => {
			expect(await resolveListenAddress(input, externalAddresses)).toEqual({ address, name, isLocal });
		},
	);

	test.each(["0.0.0.0", "::", "0:0:0:0:0:0:0:0", "::ffff:0.0.0.0"])(
		"the wildcard %s is rejected, with concrete addresses as advice",
		async (input) => {
			await expect(resolveListenAddress(input, externalAddresses)).rejects.toMatchObject({
				code: "usage",
				message: expect.stringContaining("all networks of this computer"),
				advice: expect.stringContaining("--address 192.168.1.5 or --address 10.0.0.3"),
			});
		},
	);

	test.each(["", " ", "fe80::1%none"])("%j is rejected as invalid", async (input) => {
		await expect(resolveListenAddress(input, externalAddresses)).rejects.toMatchObject({
			code: "usage",
			message: expect.stringContaining("is not an address"),
		});
	});
});

describe("accepted Host headers", () => {
	const loopback = { address: "127.0.0.1", name: "127.0.0.1", isLocal: true };
	const requestWith = (host: string, origin = `http://${host}`): IncomingMessage =>
		({ headers: { host, origin } }) as IncomingMessage;

	test("on port 80 include the names with and without the port", () => {
		const access = new AccessControl(acceptedHosts(loopback, 80), 80);
		for (const host of ["127.0.0.1", "127.0.0.1:80", "localhost"])
			expect(access.isOurHost(requestWith(host)), host).toBe(true);
		expect(access.isOurOrigin(requestWith("127.0.0.1"), { required: true })).toBe(true);
		for (const host of ["127.0.0.1:81", "evil.example", "evil.example:80", "", "0.0.0.0"])
			expect(access.isOurHost(requestWith(host)), host).toBe(false);
		expect(access.isOurOrigin(requestWith("127.0.0.1", "http://127.0.0.1:8080"), { required: true })).toBe(false);
	});

	test("on other ports include the port, and localhost only for a loopback address", () => {
		expect(acceptedHosts(loopback, 8_080)).toEqual(["127.0.0.1:8080", "localhost:8080"]);
		expect(acceptedHosts({ address: "192.168.1.5", name: "192.168.1.5", isLocal: false }, 8_080)).toEqual([
			"192.168.1.5:8080",
		]);
		expect(acceptedHosts({ address: "::1", name: "[::1]", isLocal: true }, 80)[0]).toBe("[::1]");
	});
});
