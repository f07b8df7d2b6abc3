import type { ReactElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import * as runtime from "./jsx-runtime.ts";

const name = "a\u202etxt.exe";

test("text and tooltips lose their overrides, and the value of a field stays as it was typed", () => {
	const field = runtime.jsx("input", { defaultValue: name }, "field");
	const paragraph = runtime.jsxs("p", { title: name, children: [[name], " in 1 block", field] });
	expect(renderToStaticMarkup(paragraph)).toBe(`<p title="atxt.exe">atxt.exe in 1 block<input value="${name}"/></p>`);
	expect(renderToStaticMarkup(runtime.createElement("b", {}, name) as ReactElement)).toBe("<b>atxt.exe</b>");
});

test("other children keep their identity, and writing from right to left is untouched", () => {
	const children = ["\u2067שלום\u2069", Number.NaN, ["a"]];
	expect((runtime.jsx("p", { children }).props as { children: unknown }).children).toBe(children);
});
