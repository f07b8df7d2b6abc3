import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import type { PlainValue } from "../../core/node-api.ts";
import { shellDefinition } from "../shell/definition.ts";
import type { Transaction } from "./contract.ts";
import { CopyFacts } from "./copies.ts";
import { copyStored } from "./fact-names.ts";
import { KeyValue } from "./key-value.ts";
import { storeDefinition } from "./store.ts";

const change = (...run: Transaction["run"]): Transaction => ({ when: [], run, otherwise: [] });

function publishing({ publishesValues = false } = {}) {
	const told: PlainValue[] = [];
	const copies = new CopyFacts(
		{ fact: (name: string, value: PlainValue) => void (name === copyStored && told.push(value)) },
		new KeyValue(10_000),
		{ prefix: "file/", publishesValues },
	);
	return { copies, news: () => told.splice(0) };
}

test.each([
	[false, {}],
	[true, { value: "x".repeat(20) }],
])("with publishValues %s, the fact about a long text has %j", (publishesValues, shown) => {
	const { copies, news } = publishing({ publishesValues });
	copies.apply(change({ do: "put", key: "file/a", value: "x".repeat(500) }));
	expect(news()).toEqual([{ key: "file/a", version: 1, ...shown }]);
});

test("a server publishes each key with the prefix once for every version, and when it is deleted", () => {
	const { copies, news } = publishing();
	copies.apply(change({ do: "put", key: "file/a", value: 1 }, { do: "put", key: "info/a", value: 1 }));
	expect(news()).toEqual([{ key: "file/a", version: 1 }]);
	copies.apply(change({ do: "put", key: "file/b", value: 1 }));
	expect(news()).toEqual([{ key: "file/b", version: 2 }]);
	const saved = copies.save();
	copies.apply(change({ do: "put", key: "file/a", value: 2 }, { do: "delete", key: "file/b" }));
	expect(news()).toEqual([
		{ key: "file/b", gone: true },
		{ key: "file/a", version: 3 },
	]);
	copies.restore(saved);
	expect(news()).toEqual([
		{ key: "file/a", version: 1 },
		{ key: "file/b", version: 2 },
	]);
});

test("every server has a copy of what a client saved, and publishes it again after a restart", () => {
	const registry = registryOf(storeDefinition, shellDefinition);
	const server = { services: [{ service: "store", config: { copies: "file/" } }] };
	const plan = tinyPlan(
		{
			nodes: { s1: server, s2: server, s3: server, laptop: { services: ["shell"] } },
			story: [
				[1_000_000, 'ask laptop "save budget.pdf"'],
				[2_000_000, "crash s1"],
				[3_000_000, "restart s1"],
			],
			untilUs: 5_000_000,
		},
		registry,
	);
	const kernel = new Kernel({ plan, seed: 3, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	kernel.advance({ untilUs: plan.untilUs });
	kernel.close();
	const copiesOf = (node: string) => list.facts(copyStored, node);
	expect(["s1", "s2", "s3"].map((node) => copiesOf(node).length)).toEqual([2, 1, 1]);
	expect(new Set(["s1", "s2", "s3"].flatMap((node) => copiesOf(node).map(({ body }) => JSON.stringify(body))))).toEqual(
		new Set(['{"key":"file/budget.pdf","version":1}']),
	);
});
