import { expect, test } from "vitest";
import { factTableBuilder } from "../../../test/support/drawing/fact-table.ts";
import type { Captions } from "../../shared/view/view.ts";
import { captions, readForLesson } from "./captions.ts";
import { electionWon, leaderFollowed } from "./fact-names.ts";

const textsOf = ({ byNode }: Captions): readonly string[] =>
	[...byNode.values()].map(({ text, tone }) => `${text} ${tone}`);

test("each node names its leader, and two leaders are marked as wrong", () => {
	const propsFor = factTableBuilder({ "node-1": ["elections"], "node-2": ["elections"], "node-3": ["elections"] });
	const member = (leader: string, isElecting = false) => ({ round: 1, isElecting, leader });
	const oneLeader = readForLesson(
		propsFor([
			["node-1", leaderFollowed, member("node-3")],
			["node-2", leaderFollowed, member("", true)],
			["node-3", leaderFollowed, member("node-3")],
		]),
	);
	expect(textsOf(oneLeader)).toEqual(["follows node-3 plain", "in an election plain", "“I am the leader” good"]);
	const twoLeaders = readForLesson(
		propsFor([
			["node-2", leaderFollowed, member("node-2")],
			["node-3", leaderFollowed, member("node-3")],
		]),
	);
	expect(textsOf(twoLeaders)).toEqual(["“I am the leader” bad", "“I am the leader” bad"]);
	expect([...(twoLeaders.leaders ?? [])]).toEqual([1, 2]);
});

test("the latest winner was the leader, unless it had accepted another leader before its crash", () => {
	const propsFor = factTableBuilder({ "node-1": ["elections"], "node-2": ["elections"] });
	const formerLeadersIfFollowing = (leader: string): readonly number[] => {
		const props = propsFor([
			["node-2", electionWon, 1],
			["node-2", leaderFollowed, { round: 1, isElecting: false, leader: "node-2" }],
			["node-1", electionWon, 2],
			["node-1", leaderFollowed, { round: 2, isElecting: false, leader }],
		]);
		return [...(captions.read({ ...props, statusOf: () => "down" }).whileStopped?.keys() ?? [])];
	};
	expect([formerLeadersIfFollowing("node-1"), formerLeadersIfFollowing("node-2")]).toEqual([[0], []]);
});
