import { expect, test } from "vitest";
import { ReplyOrder } from "./reply-order.ts";

test("a reply is accepted while later requests are pending, but not after one of them was answered", () => {
	const order = new ReplyOrder();
	const [first, second, third] = [order.begin(), order.begin(), order.begin()];
	expect([first(), third(), second()]).toEqual([true, true, false]);
});
