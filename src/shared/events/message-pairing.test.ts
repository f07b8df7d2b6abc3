import { expect, test } from "vitest";
import { decidesFate, InFlightMessages, type MessageStep, messageKey } from "./message-pairing.ts";

const step = (kind: MessageStep["kind"], copy: number): MessageStep => ({
	kind,
	key: messageKey(1, 7),
	copy,
	reason: kind === "lost" ? "cut" : null,
});

test("a duplicated message is in flight until each of its copies has ended", () => {
	const inFlight = new InFlightMessages<string>();
	const apply = (kind: MessageStep["kind"], copy: number) => inFlight.apply(step(kind, copy), () => "ping");
	expect([apply("sent", 0), apply("duplicated", 1), apply("held", 0)]).toEqual([undefined, undefined, undefined]);
	expect(apply("lost", 0)).toBe("ping");
	expect([...inFlight.remaining]).toEqual([{ message: "ping", copies: [1] }]);
	expect(apply("delivered", 1)).toBe("ping");
	expect(inFlight.size).toBe(0);
	expect(apply("delivered", 1)).toBeUndefined();
});

test.each([
	["delivered", ["underWay", "lost"]],
	["lost", ["underWay"]],
	["held", []],
] as const)("a copy that is %s decides the fate of a message that is one of %j", (kind, decided) => {
	expect(["underWay", "lost", "delivered"].filter((fate) => decidesFate(step(kind, 0), fate))).toEqual(decided);
});
