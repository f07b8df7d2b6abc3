import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { ticketReceived } from "../../../os/tickets/fact-names.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import { MalformedFacts } from "./MalformedFacts.tsx";

const propsFor = factTableBuilder({ a: ["ticket-client"] });
const render = (ticket: PlainValue): string =>
	renderToStaticMarkup(<MalformedFacts {...propsFor([["a", ticketReceived, { key: "1", ticket }]])} />);

test("a view warns only if one of its facts is malformed", () => {
	expect(render("1-1")).toBe("");
	expect(render(11)).toContain("1 value in the session cannot be read");
});
