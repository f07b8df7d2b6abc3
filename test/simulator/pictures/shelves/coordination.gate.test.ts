/** The drawings of the labs in which peers coordinate, against the memory of their nodes. */
import { expect, test } from "vitest";
import { inspectAll } from "../service-truth.ts";
import { compareShelves, textsOf } from "./algorithm-truth.ts";

const numberOf = (name: unknown): string => String(name).replace("node-", "");

test("locks and waits are those in the lock tables, and only a cycle or a stopped node makes an arrow red", async () => {
	const seen = await compareShelves([{ lab: "deadlock", untilSeconds: 8 }], (moment) => {
		const { plan, tokensOf, arrowsFrom, context } = moment;
		const all = inspectAll(moment, "deadlock");
		const find = (name: unknown) => all.find((member) => member.name === name);
		const holderFor = (name: unknown) => find(find(name)?.state.waitsFor)?.state.resourceHeldBy;
		for (const [node, { name }] of plan.nodes.entries()) {
			const held = all.filter(({ state }) => state.resourceHeldBy === name).map((owner) => numberOf(owner.name));
			const needed = holderFor(name) === name ? null : find(name)?.state.waitsFor;
			expect(textsOf(tokensOf(node), "held"), context).toEqual(held);
			expect(textsOf(tokensOf(node), "pending"), context).toEqual(needed ? [numberOf(needed)] : []);
			const chain = [holderFor(name)];
			while (chain.length < all.length) chain.push(holderFor(chain.at(-1)));
			const awaited = needed && (chain[0] ?? (find(needed)?.isUp || needed === name ? null : needed));
			const kind = chain.includes(name) || !find(awaited)?.isUp ? "stuck" : "wait";
			expect(arrowsFrom(node), context).toEqual(awaited ? [`${kind} ${awaited}`] : []);
		}
	});
	expect(seen).toEqual(["held", "pending", "stuck", "wait"]);
});

test("a follower points at the leader in its memory", async () => {
	const seen = await compareShelves(
		[{ lab: "elections", untilSeconds: 8, faults: [[3, "crash node-5"]] }],
		(moment) => {
			const all = inspectAll(moment, "elections");
			for (const node of [...moment.plan.nodes.keys()].filter(moment.isSettled)) {
				const own = all.find((member) => member.node === node && member.isUp);
				const name = own?.state.leader;
				const isFollowing = own !== undefined && !own.state.electing && name !== "none" && name !== own.name;
				const isHeard = all.some((other) => other.name === name && other.isUp && moment.canTalk(node, other.node));
				expect(moment.arrowsFrom(node), moment.context).toEqual(
					isFollowing ? [`${isHeard ? "follow" : "stuck"} ${name}`] : [],
				);
			}
		},
	);
	expect(seen).toEqual(["follow", "stuck"]);
});

test("a member has a token for each opinion in its memory", async () => {
	const faults = [
		[1, "crash node-3"],
		[1, "pause node-5"],
	] as const;
	const seen = await compareShelves([{ lab: "failure-detectors", untilSeconds: 8, faults }], (moment) => {
		const all = inspectAll(moment, "membership");
		const stateOf = (name: string, opinion: string): string => {
			if (opinion.startsWith("dead")) return all.some((member) => member.name === name) ? "bad" : "missing";
			return opinion.startsWith("suspected") ? "pending" : "held";
		};
		for (const node of moment.plan.nodes.keys()) {
			const opinions = Object.entries(
				(all.find((member) => member.node === node)?.state.members ?? {}) as Record<string, string>,
			);
			expect(
				moment.tokensOf(node).map(({ text, state }) => [text, state]),
				moment.context,
			).toEqual(opinions.map(([name, opinion]) => [numberOf(name), stateOf(name, opinion)]));
		}
	});
	expect(seen).toEqual(["bad", "held", "missing", "pending"]);
});

test("the lock is drawn with those inside, and a waiting member lacks the permissions that it awaits", async () => {
	const cases = ["none", "never-defer"].map((mistake) => ({
		lab: "mutual-exclusion",
		untilSeconds: 6,
		parameters: { mistake, think: "500ms" },
	}));
	const seen = await compareShelves(cases, (moment) => {
		const { plan, tokensOf, kernel, context } = moment;
		const all = inspectAll(moment, "mutual-exclusion");
		const inside = all.filter(({ state }) => state.state === "inside").map(({ name }) => name);
		expect(textsOf(tokensOf(), "new", "bad"), context).toEqual(inside);
		expect(textsOf(tokensOf(), "bad"), context).toEqual(inside.length > 1 ? inside : []);
		for (const node of plan.nodes.keys()) {
			const { state, awaiting, recoveryWaitsFor } = all.find((member) => member.node === node)?.state ?? {};
			// A recovery discards the request without a fact, and repeats it when it ends.
			if (recoveryWaitsFor !== undefined) continue;
			const isContending = state === "waiting" || state === "inside";
			const awaited = isContending ? (awaiting as number[]) : [];
			const silent = awaited.filter((other) => kernel.nodes[other]?.status !== "up" || !moment.canTalk(node, other));
			expect(tokensOf(node), context).toHaveLength(isContending ? plan.nodes.length - 1 : 0);
			expect(textsOf(tokensOf(node), "pending", "missing"), context).toEqual(awaited.map((other) => `${other + 1}`));
			expect(textsOf(tokensOf(node), "missing"), context).toEqual(silent.map((other) => `${other + 1}`));
			expect(moment.arrowsFrom(node), context).toEqual(silent.slice(0, 1).map((other) => `stuck node-${other + 1}`));
		}
	});
	expect(seen).toEqual(["bad", "held", "missing", "moved", "new", "pending", "stuck"]);
});

test("a post is drawn as delivered once the member's vector clock includes it", async () => {
	const cases = ["causal", "fifo"].map((order) => ({
		lab: "causal-broadcast",
		untilSeconds: 10,
		parameters: { order },
	}));
	const seen = await compareShelves(cases, (moment) => {
		const { context } = moment;
		const posts = moment.published<{ number: number; text: string; vector: number[] }>("broadcast.posted");
		for (const { node, state } of inspectAll(moment, "broadcast").filter((each) => moment.isSettled(each.node))) {
			const isCausal = state.order === "causal";
			const countFrom = (sender: number): number => (state.vector as number[])[sender] ?? 0;
			const expected = posts
				.map(({ node: sender, value }, position) => ({ sender, value, position }))
				.slice(-6)
				.flatMap(({ sender, value, position }) => {
					const text = `${value.text.startsWith("re: ") ? "A" : "Q"}${(position % 99) + 1}`;
					if (countFrom(sender) >= value.number) return `${text} held`;
					if (!moment.canTalk(sender, node)) return `${text} missing`;
					const lacksCause = value.vector.some((count, other) => countFrom(other) < count - Number(other === sender));
					return isCausal && lacksCause ? `${text} pending` : [];
				});
			const drawn = moment
				.tokensOf(node)
				.map((token) => `${token.text} ${token.state === "bad" && !isCausal ? "held" : token.state}`);
			expect(drawn, context).toEqual(expected);
		}
	});
	expect(seen).toEqual(["bad", "held", "missing", "pending"]);
});

test("a branch shows its part of the latest snapshot, and a total is the sum of all five parts", async () => {
	const cases = ["none", "forget-channels"].map((mistake) => ({
		lab: "bank-snapshot",
		untilSeconds: 9,
		parameters: { mistake },
	}));
	const numbersIn = (text: string): number[] => (text.replaceAll(",", "").match(/\d+/g) ?? []).map(Number);
	const seen = await compareShelves(cases, (moment) => {
		const { published, tokensOf, context } = moment;
		const latest = published<{ snapshot: number }>("snapshot.begun").at(-1)?.value.snapshot;
		const partsOf = (snapshot: unknown) =>
			published<Record<"snapshot" | "balance" | "underway", number>>("snapshot.part").filter(
				({ value }) => value.snapshot === snapshot,
			);
		for (const { node } of inspectAll(moment, "snapshot")) {
			const own = partsOf(latest).filter((part) => part.node === node);
			expect(tokensOf(node), context).toHaveLength(latest === undefined ? 0 : 1);
			expect(textsOf(tokensOf(node), "held").map(numbersIn), context).toEqual(
				own.map(({ value }) => (value.underway > 0 ? [value.balance, value.underway] : [value.balance])),
			);
		}
		expect(numbersIn(tokensOf().at(-1)?.text ?? "")[0], context).toBe(latest);
		for (const { text, state } of tokensOf()) {
			const [snapshot, total] = numbersIn(text);
			const parts = partsOf(snapshot).map(({ value }) => value.balance + value.underway);
			expect(total, context).toBe(parts.length === 5 ? parts.reduce((a, b) => a + b) : undefined);
			expect(state === "new", context).toBe(total === 5_000);
		}
	});
	expect(seen).toEqual(["bad", "held", "missing", "new", "pending"]);
});
