import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { queriesCounted, queryAnswered } from "../fact-names.ts";
import { readSearch } from "./model.ts";

const propsFor = factTableBuilder({ search: ["search"], "server-1": ["search-server"], "server-2": ["search-server"] });

test("servers that delayed the latest query are marked", () => {
	const search = readSearch(
		propsFor([
			[
				"search",
				queryAnswered,
				{ query: 3, pages: 12, parts: 2, durationUs: 1_000_500, isSlow: true, late: ["server-2"] },
			],
			["search", queriesCounted, { queries: 3, slow: 1, slowPercent: 33, repeated: 0, repeatedPercent: 0 }],
		]),
	);
	expect(search).toMatchObject({ durationUs: 1_000_500, isSlow: true, totals: { value: { queries: 3, slow: 1 } } });
	expect(search?.cells.map(({ name, icon }) => [name, icon])).toEqual([
		["server-1", null],
		["server-2", "late"],
	]);
});

test("returns null before the first answer ", () => {
	expect(readSearch(propsFor([]))).toBeNull();
});
