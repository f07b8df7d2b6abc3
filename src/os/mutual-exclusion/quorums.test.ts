import { describe, expect, test } from "vitest";
import { quorumOf } from "./quorums.ts";

describe("quorums", () => {
	const sizes = Array.from({ length: 70 }, (_, index) => index + 1);
	test("any two share a member, and each member is in its own, for 1 to 70 members", () => {
		for (const members of sizes) {
			const quorums = Array.from({ length: members }, (_, me) => quorumOf(me, members));
			const isValid = (quorum: readonly number[], me: number): boolean =>
				quorum.includes(me) &&
				quorum.every((member) => member >= 0 && member < members) &&
				quorums.every((other) => quorum.some((member) => other.includes(member)));
			expect(
				quorums.filter((quorum, me) => !isValid(quorum, me)),
				`${members} members`,
			).toEqual([]);
		}
	});

	test.each([3, 7, 13, 21, 31, 57])("%i members have the smallest possible quorums: K(K-1)+1 = N", (members) => {
		for (let me = 0; me < members; me++) {
			const size = quorumOf(me, members).length;
			expect(size * (size - 1) + 1).toBe(members);
		}
	});

	test("other sizes need less than two rows of a square", () => {
		for (const members of sizes)
			expect(quorumOf(0, members).length).toBeLessThanOrEqual(2 * Math.ceil(Math.sqrt(members)) - 1);
	});
});
